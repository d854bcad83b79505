package dev.casty.cluster.replicated.quorum;

import dev.casty.cluster.shard.ShardedName;
import dev.casty.journal.Entry;
import dev.casty.journal.Stored;
import java.util.List;
import java.util.zip.CRC32C;

/** Reads and creates the journal entries of replicas for offline tools, while no node has the journal open. */
public final class OfflineReplica {
    /** The prefix of a replica's journal key, which is followed by the actor's key. */
    public static final String PREFIX = "replica:/";

    /** The prefix of a key that records a storage ID which the journal had before it was found to be stale. */
    public static final String FORMER_ID_PREFIX = "former:/";

    private OfflineReplica() {}

    /** Returns the actor whose replica is stored under a journal key. */
    public static ShardedName nameOf(String key) {
        return ShardedName.parse(key.substring(PREFIX.length()));
    }

    /** Replays a replica's journal entries into its state. */
    public static ReplicaState read(List<Entry> journaled) {
        return ReplicaRecord.replay(new Stored(journaled.size(), journaled));
    }

    /** Returns a journal entry that contains a complete state. */
    public static Entry entryOf(ReplicaState state) {
        var whole = ReplicaRecord.chunk(state.head(), true, true, state.entries());
        return new Entry(whole.kind(), whole.toBytes());
    }

    /**
     * Returns a journal entry that appends to a non-empty state. Its sequence number is far above the last one and
     * derived from its contents, so that it is newer than other replicas' entries of this epoch and doesn't collide
     * with any of them.
     */
    public static Entry next(List<Entry> journaled, Entry entry) {
        var last = read(journaled).head();
        var crc = new CRC32C();
        crc.update(entry.payload());
        var head = new ReplicaHead(last.epoch(), last.sequence() + (1L << Integer.SIZE) + crc.getValue());
        var next = ReplicaRecord.next(head, entry);
        return new Entry(next.kind(), next.toBytes());
    }
}
