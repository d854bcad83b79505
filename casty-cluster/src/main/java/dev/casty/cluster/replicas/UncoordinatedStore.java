package dev.casty.cluster.replicas;

import dev.casty.cluster.transport.Loop;
import dev.casty.cluster.versions.Version;
import dev.casty.cluster.versions.Versioned;
import dev.casty.cluster.wire.PayloadCodec;
import dev.casty.cluster.wire.Primitives;
import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Receipt;
import dev.casty.journal.Stored;
import dev.casty.journal.WakeTime;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Stores this node's replicas of {@code ONE} actors, in memory and in its journal. Confined to the event loop unless
 * stated otherwise.
 */
final class UncoordinatedStore {
    /** The prefix of a replica's journal key, which is followed by the actor's key. */
    static final String PREFIX = "one:/";

    private static final int WHOLE = 0;
    private static final int CHANGE = 1;
    /** The retry delay after a second failed write in a row, which suggests a lasting cause such as a full disk. */
    private static final long RETRY_NANOS = 100_000_000;

    private final OpenJournal journal;
    private final Loop loop;
    private final ObjLongConsumer<String> wakeAt;
    private final Map<String, Held> copies = new ConcurrentHashMap<>();

    /** The local replica of one actor, and what is known about the other replicas. */
    static final class Held {
        Versioned current = Versioned.NOTHING;
        /** The last version known to be on all replicas, while this node is changing the state; otherwise null. */
        @Nullable
        Versioned base;
        /** The versions of the last merge, from which other nodes may have continued. */
        List<Versioned> met = List.of();
        /** The version that each peer is known to have, by storage ID. */
        final Map<Long, Version> known = new ConcurrentHashMap<>();
        /** The version last sent to each peer, by storage ID. */
        final Map<Long, Version> sent = new ConcurrentHashMap<>();
        /** The concurrent version that is being merged, or null. */
        @Nullable
        Version meeting;
        /** The ownership token, which is replaced whenever the state is. Read by any thread. */
        volatile Object ownership = new Object();

        private long records;
        private boolean uncertain;
        /** Whether the journal rejected the last entry. Accessed by any thread. */
        private volatile boolean refused;
    }

    private UncoordinatedStore(OpenJournal journal, Loop loop, ObjLongConsumer<String> wakeAt) {
        this.journal = journal;
        this.loop = loop;
        this.wakeAt = wakeAt;
    }

    /**
     * Loads the replicas from the journal. Blocks.
     *
     * @param wakeAt called with an actor's wake-up time before each of its records is written
     */
    static UncoordinatedStore open(OpenJournal journal, Loop loop, ObjLongConsumer<String> wakeAt) {
        var store = new UncoordinatedStore(journal, loop, wakeAt);
        for (var key : journal.keys()) {
            if (key.startsWith(PREFIX)) {
                store.copies.put(key.substring(PREFIX.length()), read(journal.read(key)));
            }
        }
        return store;
    }

    private static Held read(Stored stored) {
        var held = new Held();
        held.records = stored.sequence();
        for (var each : stored.entries()) {
            var in = Unpooled.wrappedBuffer(each.payload());
            in.skipBytes(WakeTime.isIn(each.payload()) ? WakeTime.BYTES : 0);
            if (Primitives.readByte(in) == WHOLE) {
                held.current = Versioned.read(in);
                held.base = readBase(in);
            } else {
                var version = Version.read(in);
                held.current = held.current.with(PayloadCodec.readEntry(in), version);
            }
        }
        return held;
    }

    /** Returns the version that these journal entries add up to. */
    static Versioned copyOf(List<Entry> journaled) {
        return read(new Stored(journaled.size(), journaled)).current;
    }

    static Entry entryOf(Versioned copy) {
        return new Entry(Entry.Kind.SNAPSHOT, ByteBufUtil.getBytes(whole(copy, null)));
    }

    static void writeBase(ByteBuf out, @Nullable Versioned base) {
        out.writeBoolean(base != null);
        if (base != null) {
            base.write(out);
        }
    }

    static @Nullable Versioned readBase(ByteBuf in) {
        return Primitives.readByte(in) == 0 ? null : Versioned.read(in);
    }

    /** Returns all replicas by actor key. Lookups are thread-safe. */
    Map<String, Held> copies() {
        return copies;
    }

    Held held(String key) {
        return copies.computeIfAbsent(key, any -> new Held());
    }

    /** Persists an entry that was just added to the replica. */
    void writeChange(String key, Held held, Entry entry, Receipt receipt) {
        if (entry.kind() != Entry.Kind.CHANGE) {
            writeWhole(key, held, receipt);
            return;
        }
        var out = Unpooled.buffer();
        held.current.version().write(out.writeByte(CHANGE));
        PayloadCodec.writeEntry(out, entry);
        write(key, held, Entry.Kind.CHANGE, out, receipt);
    }

    /** Persists the replica's full state. */
    void writeWhole(String key, Held held, Receipt receipt) {
        write(key, held, Entry.Kind.SNAPSHOT, whole(held.current, held.base), receipt);
    }

    private static ByteBuf whole(Versioned current, @Nullable Versioned base) {
        var out = Unpooled.buffer();
        current.write(out.writeByte(WHOLE));
        writeBase(out, base);
        return out;
    }

    private void write(String key, Held held, Entry.Kind kind, ByteBuf out, Receipt receipt) {
        if (held.uncertain) {
            receipt.failed(new JournalException("the journal rejected an earlier entry of " + key));
            return;
        }
        journal.append(
                PREFIX + key, ++held.records, kind, withWakeTime(key, held, ByteBufUtil.getBytes(out)), new Receipt() {
                    @Override
                    public void safe() {
                        if (held.refused) {
                            held.refused = false;
                        }
                        receipt.safe();
                    }

                    @Override
                    public void failed(JournalException cause) {
                        loop.execute(() -> refused(key, held));
                        receipt.failed(cause);
                    }
                });
    }

    private byte[] withWakeTime(String key, Held held, byte[] record) {
        var entries = held.current.entries();
        long wakeMillis = entries.isEmpty() ? WakeTime.NEVER : ReplicatedEntry.wakeMillis(entries.getLast());
        wakeAt.accept(key, wakeMillis);
        return wakeMillis == WakeTime.NEVER ? record : WakeTime.put(wakeMillis, record);
    }

    /** Suspends writes of a replica until its sequence number has been read from the journal again. */
    private void refused(String key, Held held) {
        if (held.uncertain) {
            return; // a retry is already scheduled
        }
        held.uncertain = true;
        long pause = held.refused ? RETRY_NANOS : 0;
        held.refused = true;
        loop.schedule(pause, () -> reread(key, held));
    }

    /** Reads the sequence number, which is unknown after a failed write, and then writes the newer in-memory state. */
    private void reread(String key, Held held) {
        var unused = journal.readAsync(PREFIX + key)
                .whenComplete((stored, failure) -> loop.execute(() -> {
                    if (stored != null) {
                        held.uncertain = false;
                        held.records = stored.sequence();
                        writeWhole(key, held, FailureReceipt.IGNORED);
                    }
                }));
    }

    /** Deletes a replica that this node no longer needs to hold. */
    void drop(String key) {
        var held = copies.remove(key);
        if (held != null && !held.uncertain) {
            journal.append(PREFIX + key, held.records + 1, Entry.Kind.DELETION, new byte[0], FailureReceipt.IGNORED);
        }
    }
}
