package dev.casty.cluster.replication;

import dev.casty.journal.Entry;
import dev.casty.journal.Stored;
import java.util.List;
import java.util.zip.CRC32C;

/** Reads and creates the journal entries of replicas for offline tools, while no node has the journal open. */
public final class JournaledCopy {
    /** The prefix of a replica's journal key, which is followed by the actor's key. */
    public static final String PREFIX = "replica:/";

    private JournaledCopy() {}

    /** Replays a replica's journal entries into its state. */
    public static Copy read(List<Entry> journaled) {
        return CopyRecord.copyOf(new Stored(journaled.size(), journaled));
    }

    /** Returns a journal entry that contains a complete state. */
    public static Entry entryOf(Copy copy) {
        var whole = CopyRecord.piece(copy.head(), true, true, copy.entries());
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
        var head = new Head(last.epoch(), last.sequence() + (1L << Integer.SIZE) + crc.getValue());
        var next = CopyRecord.next(head, entry);
        return new Entry(next.kind(), next.toBytes());
    }
}
