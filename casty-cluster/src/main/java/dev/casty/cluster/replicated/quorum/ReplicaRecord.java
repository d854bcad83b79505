package dev.casty.cluster.replicated.quorum;

import dev.casty.cluster.wire.MalformedException;
import dev.casty.cluster.wire.PayloadCodec;
import dev.casty.cluster.wire.Primitives;
import dev.casty.journal.Entry;
import dev.casty.journal.Stored;
import dev.casty.journal.WakeTime;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;

/**
 * The journal record in which a replica stores an appended entry, or a chunk of a transferred state.
 *
 * @param part how the record changes the state
 * @param head the state's head after this record
 * @param entries the actor's journal entries
 */
record ReplicaRecord(Part part, ReplicaHead head, List<Entry> entries) {
    /** How a record changes the state. */
    enum Part {
        /** Appends one entry. */
        NEXT,
        /** Replaces the state. */
        WHOLE,
        /** The first chunk of a replacement. The old state stays valid until the last chunk is stored. */
        FIRST,
        /** A further chunk. */
        MIDDLE,
        /** The last chunk, which completes the replacement. */
        LAST
    }

    private static final List<Part> PARTS = List.of(Part.NEXT, Part.WHOLE, Part.FIRST, Part.MIDDLE, Part.LAST);

    static ReplicaRecord next(ReplicaHead head, Entry entry) {
        return new ReplicaRecord(Part.NEXT, head, List.of(entry));
    }

    static ReplicaRecord chunk(ReplicaHead head, boolean first, boolean last, List<Entry> entries) {
        var part = first ? last ? Part.WHOLE : Part.FIRST : last ? Part.LAST : Part.MIDDLE;
        return new ReplicaRecord(part, head, entries);
    }

    /** Returns whether the state reaches the record's head once the record is applied. */
    boolean advancesHead() {
        return part != Part.FIRST && part != Part.MIDDLE;
    }

    /** Returns whether the record leaves a tombstone. */
    boolean deletes() {
        return (part == Part.WHOLE && entries.isEmpty())
                || (part == Part.NEXT && entries.getFirst().kind() == Entry.Kind.DELETION);
    }

    /**
     * Returns the kind of the enclosing journal entry: a snapshot if it supersedes earlier records, or a deletion if it
     * leaves nothing.
     */
    Entry.Kind kind() {
        if (head.equals(ReplicaHead.NONE)) {
            return Entry.Kind.DELETION;
        }
        boolean supersedes =
                part == Part.WHOLE || (part == Part.NEXT && entries.getFirst().kind() != Entry.Kind.CHANGE);
        return supersedes ? Entry.Kind.SNAPSHOT : Entry.Kind.CHANGE;
    }

    byte[] toBytes() {
        var out = PayloadCodec.bufferFor(PayloadCodec.bytesOf(entries));
        out.writeByte(PARTS.indexOf(part));
        ReplicationCodec.writeHead(out, head);
        PayloadCodec.writeEntries(out, entries);
        return ByteBufUtil.getBytes(out);
    }

    private static ReplicaRecord read(Entry journaled) {
        var in = Unpooled.wrappedBuffer(journaled.payload());
        in.skipBytes(WakeTime.isIn(journaled.payload()) ? WakeTime.BYTES : 0);
        int part = Primitives.readByte(in);
        if (part >= PARTS.size()) {
            throw new MalformedException("unknown replica record kind " + part);
        }
        return new ReplicaRecord(PARTS.get(part), ReplicationCodec.readHead(in), PayloadCodec.readEntries(in));
    }

    /** Replays a key's records into its state. */
    static ReplicaState replay(Stored stored) {
        var head = ReplicaHead.NONE;
        var entries = new ArrayList<Entry>();
        var incoming = new ArrayList<Entry>();
        for (var journaled : stored.entries()) {
            var each = read(journaled);
            switch (each.part()) {
                case NEXT -> each.entries().forEach(entry -> add(entries, entry));
                case WHOLE -> replace(entries, each.entries());
                case FIRST -> replace(incoming, each.entries());
                case MIDDLE -> incoming.addAll(each.entries());
                case LAST -> {
                    incoming.addAll(each.entries());
                    replace(entries, incoming);
                }
            }
            if (each.advancesHead()) {
                head = each.head();
            }
        }
        return new ReplicaState(head, entries);
    }

    private static void add(List<Entry> entries, Entry entry) {
        if (entry.kind() != Entry.Kind.CHANGE) {
            entries.clear();
        }
        if (entry.kind() != Entry.Kind.DELETION) {
            entries.add(entry);
        }
    }

    private static void replace(List<Entry> entries, List<Entry> replacement) {
        var copy = List.copyOf(replacement);
        entries.clear();
        entries.addAll(copy);
    }
}
