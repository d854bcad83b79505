package dev.casty.cluster.hosting;

import dev.casty.cluster.shard.ShardedName;
import dev.casty.cluster.shard.StateUnavailableException;
import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.journal.Receipt;
import dev.casty.journal.Stored;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds back the entry that records a keyed actor's creation until something depends on it. Any node can derive the
 * spec from the key, so the actor may start at once, as if the entry were stored. The entry is then committed along
 * with the first change, and an actor that is only read leaves nothing in the journal.
 *
 * <p>A durable child waits for the entry, because its reminders and deliveries can only wake a parent that has a state.
 * Thread-safe.
 */
public final class DeferredCreations {
    private final Appender appender;
    private final Consumer<String> retire;
    private final Map<String, Creation> byKey = new ConcurrentHashMap<>();

    /** Appends an entry ahead of all later entries of its actor. */
    @FunctionalInterface
    public interface Appender {
        void append(String key, long sequence, Entry entry, Receipt receipt);
    }

    /**
     * Creates an empty set.
     *
     * @param retire stops an actor whose creation could not be recorded, so that its next message activates it again
     */
    public DeferredCreations(Appender appender, Consumer<String> retire) {
        this.appender = appender;
        this.retire = retire;
    }

    /** Defers the first entry of an actor that is about to start. */
    public void add(String key, long sequence, Entry entry) {
        byKey.put(key, new Creation(key, sequence, entry));
    }

    /** Reads the state of an actor or of its descendant, from storage unless it has only a deferred entry. */
    public CompletableFuture<Stored> read(String key, Supplier<CompletableFuture<Stored>> fromStorage) {
        var creation = byKey.get(ShardedName.rootOf(key));
        if (creation == null) {
            return fromStorage.get();
        }
        var unwritten = creation.key.equals(key) ? creation.unwrittenState() : null;
        return unwritten == null
                ? creation.write().thenCompose(_ -> fromStorage.get())
                : CompletableFuture.completedFuture(unwritten);
    }

    /** Appends an actor's deferred entry, if it has one. */
    public void flush(String key) {
        var creation = byKey.get(key);
        if (creation != null) {
            var _ = creation.write();
        }
    }

    /** Like {@link #flush}, and completes when no entry of the actor is in flight. */
    public CompletableFuture<Boolean> flushed(String key) {
        var creation = byKey.get(key);
        return creation == null ? CompletableFuture.completedFuture(true) : creation.write();
    }

    /** Returns why an actor's deferred entry was rejected, or null. No other entry may follow a rejected one. */
    public @Nullable JournalException failure(String key) {
        var creation = byKey.get(key);
        return creation == null || !creation.written.isCompletedExceptionally()
                ? null
                : (JournalException) creation.written.exceptionNow();
    }

    /** Forgets an actor that has stopped. */
    public void remove(String key) {
        byKey.remove(key);
    }

    private final class Creation implements Receipt {
        private final String key;
        private final long sequence;
        private final Entry entry;
        private final CompletableFuture<Boolean> written = new CompletableFuture<>();
        private boolean isAppended;

        Creation(String key, long sequence, Entry entry) {
            this.key = key;
            this.sequence = sequence;
            this.entry = entry;
        }

        synchronized @Nullable Stored unwrittenState() {
            return isAppended ? null : new Stored(sequence, ShardedEntry.unwrap(List.of(entry)));
        }

        /** Appends under the lock, so that the actor's change can't overtake an entry that another thread appends. */
        synchronized CompletableFuture<Boolean> write() {
            if (!isAppended) {
                isAppended = true;
                appender.append(key, sequence, entry, this);
            }
            return written;
        }

        @Override
        public void safe() {
            byKey.remove(key, this);
            written.complete(true);
        }

        @Override
        public void failed(JournalException cause) {
            if (byKey.get(key) == this) {
                retire.accept(key);
            }
            written.completeExceptionally(
                    StateUnavailableException.of(key, "its creation could not be recorded: " + cause.getMessage()));
        }
    }
}
