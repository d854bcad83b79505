package dev.casty.journal;

import dev.casty.telemetry.Figure;
import dev.casty.telemetry.JournalWrite;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An open journal, which stores entries by key. The key is an actor's path. Any thread may call its methods, but calls
 * for the same key must not be concurrent.
 *
 * @since 0.1.0
 */
public interface OpenJournal extends AutoCloseable {
    /**
     * Reads the entries that make up the state of {@code key}, including all earlier appends. Returns immediately. The
     * future may complete on any thread, and its callbacks must not block. It fails with a {@link JournalException} if
     * the journal can't be read.
     */
    CompletableFuture<Stored> readAsync(String key);

    /**
     * Like {@link #readAsync}, but blocks until the result is available. The wait is not interruptible.
     *
     * @throws JournalException if the journal can't be read
     */
    default Stored read(String key) {
        try {
            return readAsync(key).join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof JournalException known
                    ? known
                    : new JournalException("the journal can't be read: " + e.getCause(), e.getCause());
        }
    }

    /**
     * Appends an entry. Returns before the entry is durable, and blocks only while the write queue is full. Entries are
     * written in append order, across all keys.
     *
     * @param key the key
     * @param sequence the sequence number of the key's last entry plus one, or 1 for the first entry. A deleted key may
     *     also restart at 1. Any other number is rejected, so after a rejection no later entry of the key is written
     *     until its owner has read the key again
     * @param kind the type of the entry
     * @param payload the entry's bytes, which may start with a {@link WakeTime}. The journal takes ownership of the
     *     array
     * @param receipt a callback that is notified exactly once of whether the entry is durable
     */
    void append(String key, long sequence, Entry.Kind kind, byte[] payload, Receipt receipt);

    /**
     * Appends a change that can absorb later changes while it is queued. A journal without a write queue need not
     * override this method.
     */
    default void append(String key, long sequence, Draft change) {
        append(key, sequence, Entry.Kind.CHANGE, change.finish(), change);
    }

    /** Returns the maximum payload size for this key, in bytes. Larger payloads are rejected. */
    default int maxPayloadBytes(String key) {
        return Integer.MAX_VALUE;
    }

    /**
     * Returns how many bytes of changes an actor may accumulate before it writes a snapshot, if its state is smaller
     * than that. A journal in which each entry has a large overhead, such as a row in a table, returns less than the
     * default. Actors then write no additional snapshot when they are passivated.
     */
    default int snapshotThresholdBytes() {
        return 4096;
    }

    /**
     * Returns the reason why the state of this key is no longer valid even though no entry was rejected, or null while
     * it is valid. A single-machine journal always returns null. An actor calls this before it replies.
     */
    default @Nullable JournalException lost(String key) {
        return null;
    }

    /**
     * Returns a number that increases whenever the state of this key changes owner, or 0 if ownership is not
     * coordinated, as in a single-machine journal.
     *
     * @throws JournalException if the state now has a different owner
     */
    default long fencingToken(String key) {
        return 0;
    }

    /**
     * Returns the {@linkplain OpenSharedJournal#generation generation} in which the state of this key was read, or -1
     * if the journal isn't shared. A durable actor accepts deliveries only from senders of its own generation.
     */
    default long generation(String key) {
        return -1;
    }

    /**
     * Returns the problem that prevents this journal from accepting entries, or that will after a few more writes;
     * empty if there is enough free space. Returns immediately, and may be called from any thread, even after the
     * journal is closed. A call prompts the journal to check again soon, so the result is refreshed even without
     * writes. A journal that can't detect such problems need not override this method.
     */
    default Optional<Obstacle> obstacle() {
        return Optional.empty();
    }

    /**
     * Lets the journal perform writes on the calling thread. A thread calls this when it would otherwise wait idly for
     * an entry. Returns when {@code done} is true or no work is left for the caller. An interrupt does not abort a
     * write in progress. The default implementation does no work.
     *
     * @return whether this journal is fast enough that the caller should spin for its result for a few more
     *     microseconds
     */
    default boolean help(BooleanSupplier done) {
        return true;
    }

    /**
     * Registers a listener that is notified of each batch that becomes durable. It runs on the writing thread, so it
     * must return quickly. Only one listener is supported, and it must be registered before the first append. A journal
     * that can't report its writes need not override this method.
     */
    default void onWrite(Consumer<JournalWrite> listener) {}

    /**
     * Returns a snapshot of this journal's metrics, such as its free space. Returns quickly, and may be called from any
     * thread at any time.
     */
    default List<Figure> figures() {
        return List.of();
    }

    /** Returns the keys that have a state. Loads all of them into memory, so it is meant for startup and for tools. */
    Set<String> keys();

    /**
     * Lists one page of the keys that have a state and start with a prefix. The pages are not a snapshot: together they
     * contain every key that has a state throughout the listing, and no key twice. The future completes on any thread,
     * and fails with a {@link JournalException} if the journal can't be read.
     *
     * <p>The default implementation blocks while it calls {@link #keys} for each page. A journal that can be large
     * should override it to take time and memory in proportion to {@code limit}.
     *
     * @param prefix plain text, in which no character is a wildcard
     * @param cursor an empty string for the first page, and otherwise {@link KeyPage#next} of the previous page
     * @param limit the approximate number of keys per page; must be positive
     */
    default CompletableFuture<KeyPage> listKeys(String prefix, String cursor, int limit) {
        var page = keys().stream()
                .filter(key -> key.startsWith(prefix) && key.compareTo(cursor) > 0)
                .sorted()
                .limit(limit)
                .toList();
        return CompletableFuture.completedFuture(KeyPage.ofSorted(page, limit));
    }

    /**
     * Counts the keys that have a state, for display. A journal that can be large should override it to return at once
     * and to take neither time nor memory in proportion to the count. The result may be an estimate if there are more
     * than a thousand keys, and may leave out keys that belong to no actor. The future completes on any thread, and
     * fails with a {@link JournalException} if the journal can't be read.
     *
     * <p>The default implementation blocks while it calls {@link #keys}.
     */
    default CompletableFuture<Long> countStates() {
        return CompletableFuture.completedFuture((long) keys().size());
    }

    /**
     * Returns whether this journal tracks the wake-up times of actors. If it does not, its actors can't set reminders,
     * and {@link #due} is never called.
     */
    default boolean wakesActors() {
        return false;
    }

    /**
     * Finds the keys that are due, meaning that the {@link WakeTime} of their last entry has been reached. Returns
     * immediately. The result must reflect every entry that was appended before this call, even one that is not durable
     * yet.
     *
     * <p>A returned key becomes due again at {@code againMillis}, and keeps being returned until a new entry changes
     * its wake-up time. A key that has had a new entry in the meantime may be returned too early, so the activated
     * actor must check its own state.
     *
     * @param nowMillis the current time, in milliseconds since the epoch
     * @param againMillis the time at which the returned keys become due again; later than {@code nowMillis}
     * @param max the maximum number of keys to return
     */
    default CompletableFuture<Due> due(long nowMillis, long againMillis, int max) {
        return CompletableFuture.completedFuture(Due.NOTHING);
    }

    /**
     * Returns whether this journal stores queryable states in addition to the entries; see
     * {@link Receipt#queryableState}. If it does not, none are generated.
     */
    default boolean keepsQueryableStates() {
        return false;
    }

    /**
     * Returns the kind of storage, for display: {@code "file"}, {@code "memory"}, {@code "PostgreSQL"}, or by default
     * {@code "custom"}.
     */
    default String kind() {
        return "custom";
    }

    /** Writes all queued entries and closes the journal. Blocks until they are durable. Later appends are rejected. */
    @Override
    void close();
}
