package dev.casty.cluster.replicated.versions;

import dev.casty.cluster.wire.PayloadCodec;
import dev.casty.cluster.wire.Primitives;
import dev.casty.journal.Entry;
import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.List;

/**
 * An actor's state together with its vector-clock version.
 *
 * @param version the version of the state
 * @param sequence the number of its last entry
 * @param entries the journal entries that make up the state, oldest first
 */
public record VersionedState(VectorVersion version, long sequence, List<Entry> entries) {
    public static final VersionedState EMPTY = new VersionedState(VectorVersion.NONE, 0, List.of());

    public VersionedState {
        entries = List.copyOf(entries);
    }

    /** Returns the state after applying an entry. */
    public VersionedState with(Entry entry, VectorVersion next) {
        var more = new ArrayList<Entry>();
        if (entry.kind() == Entry.Kind.CHANGE) {
            more.addAll(entries);
        }
        if (entry.kind() != Entry.Kind.DELETION) {
            more.add(entry);
        }
        return new VersionedState(next, sequence + 1, more);
    }

    public VersionedState withVersion(VectorVersion other) {
        return new VersionedState(other, sequence, entries);
    }

    public void write(ByteBuf out) {
        version.write(out);
        Primitives.writeVarint(out, sequence);
        PayloadCodec.writeEntries(out, entries);
    }

    public static VersionedState read(ByteBuf in) {
        return new VersionedState(VectorVersion.read(in), Primitives.readVarint(in), PayloadCodec.readEntries(in));
    }
}
