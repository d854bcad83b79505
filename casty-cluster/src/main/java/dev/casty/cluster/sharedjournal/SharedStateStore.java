package dev.casty.cluster.sharedjournal;

import dev.casty.cluster.hosting.ShardedEntry;
import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.transport.Loop;
import dev.casty.journal.Claim;
import dev.casty.journal.Entry;
import dev.casty.journal.OpenSharedJournal;
import dev.casty.journal.Receipt;
import dev.casty.journal.Stored;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.durable.layout.AmbiguousStateException;
import dev.casty.runtime.storage.commit.Commit;
import dev.casty.runtime.storage.commit.CommitEntry;
import dev.casty.runtime.storage.commit.EntryContent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes actor states in a shared journal. If an actor has a pending wake-up, its entries are prefixed with
 * that time, so that the journal can index it. Thread-safe; callbacks run on the loop where noted.
 */
public final class SharedStateStore {
    /** The journal rejects an entry that continues from this state. */
    private static final Stored UNWRITABLE = new Stored(-1, List.of());

    private final OpenSharedJournal journal;
    private final Loop loop;
    private final LongConsumer wakeAt;
    /**
     * The state that is being passed to a reader, so that an actor which starts from it need not read it again.
     * Confined to the loop.
     */
    private @Nullable CachedRead cached;

    /** Confined to the loop. */
    private @Nullable String refusal;

    private record CachedRead(String key, Stored stored) {}

    /**
     * Creates the store for one node.
     *
     * @param wakeAt notified of each wake-up time before it is written
     */
    public SharedStateStore(OpenSharedJournal journal, Loop loop, LongConsumer wakeAt) {
        this.journal = journal;
        this.loop = loop;
        this.wakeAt = wakeAt;
    }

    public OpenSharedJournal journal() {
        return journal;
    }

    /** Returns the journal's {@linkplain OpenSharedJournal#generation generation}. */
    public long generation() {
        return journal.generation();
    }

    /** Makes the journal reject older tokens. Reports the highest token on the loop, or null if it is unknown. */
    void fence(Claim claim, Consumer<@Nullable Long> fenced) {
        completeOnLoop(journal.fence(claim.range(), claim.token()), fenced);
    }

    /** Triggers a check for due wake-ups, because this node has opened another shard. */
    void opened() {
        wakeAt.accept(Long.MIN_VALUE);
    }

    private <T> void completeOnLoop(CompletableFuture<T> result, Consumer<@Nullable T> callback) {
        var _ = result.whenComplete((value, failure) -> loop.dispatch(() -> callback.accept(value)));
    }

    /**
     * Reads a state and reports it on the loop, or null if the journal doesn't respond. If a retry would be pointless,
     * the reader gets a state without entries, and {@link #refusal} gives the reason.
     */
    void read(String key, Consumer<@Nullable Stored> reader) {
        var _ = readNow(key)
                .whenComplete((stored, failure) -> loop.dispatch(() -> {
                    var ambiguous = AmbiguousStateException.in(failure);
                    if (ambiguous == null) {
                        whileCached(key, stored, () -> reader.accept(stored));
                    } else {
                        refuse(ambiguous, reader);
                    }
                }));
    }

    private void refuse(AmbiguousStateException reason, Consumer<@Nullable Stored> reader) {
        refusal = reason.getMessage();
        try {
            reader.accept(UNWRITABLE);
        } finally {
            refusal = null;
        }
    }

    /** Returns why the state that is being passed to a reader can't be used, or null if it can. On the loop. */
    public @Nullable String refusal() {
        return refusal;
    }

    /** Runs a task on the loop, during which {@link #find} returns this current state, if there is one. */
    public void whileCached(String key, @Nullable Stored stored, Runnable task) {
        cached = stored == null ? null : new CachedRead(key, stored);
        try {
            task.run();
        } finally {
            cached = null;
        }
    }

    /** Reads the state of an actor that is starting or being inspected. */
    public CompletableFuture<Stored> find(String key) {
        var known = loop.isCurrent() ? cached : null;
        return known != null && known.key().equals(key)
                ? CompletableFuture.completedFuture(known.stored())
                : readNow(key);
    }

    private CompletableFuture<Stored> readNow(String key) {
        var lost = journal.lost(key);
        if (lost != null) {
            return CompletableFuture.failedFuture(lost);
        }
        return journal.readAsync(key)
                .thenApply(stored -> new Stored(stored.sequence(), withoutTimes(stored.entries())));
    }

    /** Returns the entries without their wake-up times. */
    public static List<Entry> withoutTimes(List<Entry> journaled) {
        var entries = new ArrayList<>(journaled);
        entries.replaceAll(SharedStateStore::withoutTime);
        return entries;
    }

    /** Strips the wake-up time from an entry. */
    private static Entry withoutTime(Entry entry) {
        var payload = entry.payload();
        return WakeTime.isIn(payload)
                ? new Entry(entry.kind(), Arrays.copyOfRange(payload, WakeTime.BYTES, payload.length))
                : entry;
    }

    /** Writes an entry that has its cluster framing, but no wake-up time yet. */
    void append(Claim claim, String key, long sequence, Entry.Kind kind, EntryContent.Sealed framed, Receipt receipt) {
        if (loop.isCurrent()) {
            // A journal may acknowledge synchronously, and an actor that starts then must not get the earlier state.
            cached = null;
        }
        Commit.of(toEntry(claim, key, sequence, kind, framed), receipt).submitTo(journal);
    }

    /** Adds the wake-up time to an entry that has its cluster framing, and announces it. */
    CommitEntry toEntry(Claim claim, String key, long sequence, Entry.Kind kind, EntryContent.Sealed framed) {
        var payload = withTime(ShardedEntry.wakeMillis(new Entry(kind, framed.payload())), framed.payload(), framed);
        return new CommitEntry(claim, key, sequence, kind, framed.withPayload(payload));
    }

    /** Announces the wake-up time of an entry again, because a poll may have preceded its commit. */
    void committed(CommitEntry entry) {
        long wakeMillis = WakeTime.of(entry.content().sealed().payload());
        if (wakeMillis != WakeTime.NEVER) {
            wakeAt.accept(Math.max(wakeMillis, entry.content().attachments().wakeHeldUntilMillis()));
        }
    }

    /** Prefixes a payload that is about to be written with its wake-up time, if it has one. */
    byte[] withTime(long wakeMillis, byte[] payload, EntryContent content) {
        if (wakeMillis == WakeTime.NEVER) {
            return payload;
        }
        wakeAt.accept(Math.max(wakeMillis, content.attachments().wakeHeldUntilMillis()));
        return WakeTime.put(wakeMillis, payload);
    }

    /** Reports the keys that have a state in the shards, on the loop, or nothing if the journal doesn't respond. */
    void findKeys(Collection<Shard> shards, Consumer<List<String>> found) {
        var ranges = shards.stream().map(Shard::range).collect(Collectors.toUnmodifiableSet());
        completeOnLoop(journal.keys(ranges), keys -> {
            if (keys != null) {
                found.accept(keys);
            }
        });
    }
}
