package dev.casty.cluster.versions;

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
public record Versioned(Version version, long sequence, List<Entry> entries) {
    public static final Versioned NOTHING = new Versioned(Version.NONE, 0, List.of());

    public Versioned {
        entries = List.copyOf(entries);
    }

    /** Returns the state after applying an entry. */
    public Versioned with(Entry entry, Version next) {
        var more = new ArrayList<Entry>();
        if (entry.kind() == Entry.Kind.CHANGE) {
            more.addAll(entries);
        }
        if (entry.kind() != Entry.Kind.DELETION) {
            more.add(entry);
        }
        return new Versioned(next, sequence + 1, more);
    }

    public Versioned as(Version other) {
        return new Versioned(other, sequence, entries);
    }

    public void write(ByteBuf out) {
        version.write(out);
        Primitives.writeNumber(out, sequence);
        PayloadCodec.writeEntries(out, entries);
    }

    public static Versioned read(ByteBuf in) {
        return new Versioned(Version.read(in), Primitives.readNumber(in), PayloadCodec.readEntries(in));
    }
}
