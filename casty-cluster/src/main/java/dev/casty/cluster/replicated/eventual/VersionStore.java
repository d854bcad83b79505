package dev.casty.cluster.replicated.eventual;

import dev.casty.cluster.hosting.ShardedEntry;
import dev.casty.cluster.replicated.versions.VectorVersion;
import dev.casty.cluster.replicated.versions.VersionedState;
import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.cluster.transport.Loop;
import dev.casty.cluster.wire.PayloadCodec;
import dev.casty.cluster.wire.Primitives;
import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Receipt;
import dev.casty.journal.Stored;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.storage.journal.CallbackReceipt;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ObjLongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stores this node's replicas of {@code ONE} actors, in memory and in its journal. Confined to the event loop unless
 * stated otherwise.
 */
public final class VersionStore {
    /** The prefix of a replica's journal key, which is followed by the actor's key. */
    public static final String PREFIX = "one:/";

    private static final int SNAPSHOT = 0;
    private static final int CHANGE = 1;
    /** The retry delay after a second failed write in a row, which suggests a lasting cause such as a full disk. */
    private static final long RETRY_NANOS = 100_000_000;

    private final OpenJournal journal;
    private final Loop loop;
    private final ObjLongConsumer<String> wakeAt;
    private final Map<String, LocalReplica> replicas = new ConcurrentHashMap<>();
    private final Map<Shard, NavigableSet<String>> keysByShard = new TreeMap<>();

    /** The local replica of one actor, and what is known about the other replicas. */
    static final class LocalReplica {
        VersionedState current = VersionedState.EMPTY;
        /** The last version known to be on all replicas, while this node is changing the state; otherwise null. */
        @Nullable
        VersionedState base;
        /** The versions of the last merge, from which other nodes may have continued. */
        List<VersionedState> lastMerged = List.of();
        /** The version that each peer is known to have, by storage ID. */
        final Map<Long, VectorVersion> peerVersions = new ConcurrentHashMap<>();
        /** The version last sent to each peer, by storage ID. */
        final Map<Long, VectorVersion> sent = new ConcurrentHashMap<>();
        /** The concurrent version that is being merged, or null. */
        @Nullable
        VectorVersion merging;
        /** The ownership token, which is replaced whenever the state is. Read by any thread. */
        volatile Object ownership = new Object();

        /** Whether the last rebalancing assigned the actor to another node, whose changes may never arrive here. */
        volatile boolean runsElsewhere;

        private long sequence;
        private boolean sequenceUnknown;
        /** Whether the journal rejected the last entry. Accessed by any thread. */
        private volatile boolean lastWriteFailed;
    }

    /**
     * Loads the replicas from the journal. Blocks.
     *
     * @param wakeAt called with an actor's wake-up time before each of its records is written
     */
    public VersionStore(OpenJournal journal, Loop loop, ObjLongConsumer<String> wakeAt) {
        this.journal = journal;
        this.loop = loop;
        this.wakeAt = wakeAt;
        for (var key : journal.keys()) {
            if (key.startsWith(PREFIX)) {
                add(key.substring(PREFIX.length()), read(journal.read(key)));
            }
        }
    }

    private static LocalReplica read(Stored stored) {
        var replica = new LocalReplica();
        replica.sequence = stored.sequence();
        for (var each : stored.entries()) {
            var in = Unpooled.wrappedBuffer(each.payload());
            in.skipBytes(WakeTime.isIn(each.payload()) ? WakeTime.BYTES : 0);
            if (Primitives.readByte(in) == SNAPSHOT) {
                replica.current = VersionedState.read(in);
                replica.base = readBase(in);
            } else {
                var version = VectorVersion.read(in);
                replica.current = replica.current.with(PayloadCodec.readEntry(in), version);
            }
        }
        return replica;
    }

    /** Returns the version that these journal entries add up to. */
    public static VersionedState decode(List<Entry> journaled) {
        return read(new Stored(journaled.size(), journaled)).current;
    }

    public static Entry entryOf(VersionedState version) {
        return new Entry(Entry.Kind.SNAPSHOT, ByteBufUtil.getBytes(encodeSnapshot(version, null)));
    }

    static void writeWithBase(ByteBuf out, VersionedState current, @Nullable VersionedState base) {
        current.write(out);
        out.writeBoolean(base != null);
        if (base != null) {
            base.write(out);
        }
    }

    static @Nullable VersionedState readBase(ByteBuf in) {
        return Primitives.readByte(in) == 0 ? null : VersionedState.read(in);
    }

    /** Returns all replicas by actor key. Lookups are thread-safe. */
    Map<String, LocalReplica> replicas() {
        return replicas;
    }

    /** Returns the shards in which this node has a replica. */
    public Stream<Shard> shards() {
        return keysByShard.keySet().stream();
    }

    /** Returns the keys of all replicas. */
    List<String> keys() {
        return keysByShard.values().stream().flatMap(NavigableSet::stream).toList();
    }

    /** Returns a shard's keys in ascending order, starting at {@code first}. */
    public Stream<String> keysFrom(Shard shard, String first) {
        var keys = keysByShard.get(shard);
        return keys == null ? Stream.empty() : List.copyOf(keys.tailSet(first)).stream();
    }

    LocalReplica getOrCreate(String key) {
        var known = replicas.get(key);
        return known == null ? add(key, new LocalReplica()) : known;
    }

    private LocalReplica add(String key, LocalReplica replica) {
        keysByShard
                .computeIfAbsent(ShardedName.parse(key).shard(), _ -> new TreeSet<>())
                .add(key);
        replicas.put(key, replica);
        return replica;
    }

    /** Persists an entry that was just added to the replica. */
    void writeChange(String key, LocalReplica replica, Entry entry, Receipt receipt) {
        if (entry.kind() != Entry.Kind.CHANGE) {
            writeSnapshot(key, replica, receipt);
            return;
        }
        var out = Unpooled.buffer();
        replica.current.version().write(out.writeByte(CHANGE));
        PayloadCodec.writeEntry(out, entry);
        write(key, replica, Entry.Kind.CHANGE, out, receipt);
    }

    /** Persists the replica's full state. */
    void writeSnapshot(String key, LocalReplica replica, Receipt receipt) {
        write(key, replica, Entry.Kind.SNAPSHOT, encodeSnapshot(replica.current, replica.base), receipt);
    }

    private static ByteBuf encodeSnapshot(VersionedState current, @Nullable VersionedState base) {
        var out = Unpooled.buffer();
        writeWithBase(out.writeByte(SNAPSHOT), current, base);
        return out;
    }

    private void write(String key, LocalReplica replica, Entry.Kind kind, ByteBuf out, Receipt receipt) {
        if (replica.sequenceUnknown) {
            receipt.failed(new JournalException("the journal rejected an earlier entry of " + key));
            return;
        }
        journal.append(
                PREFIX + key,
                ++replica.sequence,
                kind,
                withWakeTime(key, replica, ByteBufUtil.getBytes(out)),
                new Receipt() {
                    @Override
                    public void safe() {
                        if (replica.lastWriteFailed) {
                            replica.lastWriteFailed = false;
                        }
                        receipt.safe();
                    }

                    @Override
                    public void failed(JournalException cause) {
                        loop.execute(() -> onWriteFailed(key, replica));
                        receipt.failed(cause);
                    }
                });
    }

    private byte[] withWakeTime(String key, LocalReplica replica, byte[] record) {
        var entries = replica.current.entries();
        long wakeMillis = entries.isEmpty() ? WakeTime.NEVER : ShardedEntry.wakeMillis(entries.getLast());
        wakeAt.accept(key, wakeMillis);
        return wakeMillis == WakeTime.NEVER ? record : WakeTime.put(wakeMillis, record);
    }

    /** Suspends writes of a replica until its sequence number has been read from the journal again. */
    private void onWriteFailed(String key, LocalReplica replica) {
        if (replica.sequenceUnknown) {
            return; // a retry is already scheduled
        }
        replica.sequenceUnknown = true;
        long delayNanos = replica.lastWriteFailed ? RETRY_NANOS : 0;
        replica.lastWriteFailed = true;
        loop.schedule(delayNanos, () -> retry(key, replica));
    }

    /** Reads the sequence number, which is unknown after a failed write, and then writes the newer in-memory state. */
    private void retry(String key, LocalReplica replica) {
        var _ = journal.readAsync(PREFIX + key)
                .whenComplete((stored, failure) -> loop.execute(() -> {
                    if (stored != null) {
                        replica.sequenceUnknown = false;
                        replica.sequence = stored.sequence();
                        writeSnapshot(key, replica, CallbackReceipt.IGNORED);
                    }
                }));
    }

    /** Deletes a replica that this node no longer needs to hold. */
    void drop(String key) {
        var replica = replicas.remove(key);
        keysByShard.computeIfPresent(ShardedName.parse(key).shard(), (_, keys) -> {
            keys.remove(key);
            return keys.isEmpty() ? null : keys;
        });
        if (replica != null && !replica.sequenceUnknown) {
            journal.append(
                    PREFIX + key, replica.sequence + 1, Entry.Kind.DELETION, new byte[0], CallbackReceipt.IGNORED);
        }
    }
}
