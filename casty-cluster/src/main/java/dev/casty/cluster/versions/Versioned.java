package dev.casty.cluster.versions;

import dev.casty.cluster.wire.MalformedException;
import dev.casty.cluster.wire.Primitives;
import dev.casty.journal.Entry;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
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

    private static final List<Entry.Kind> KINDS = List.of(Entry.Kind.CHANGE, Entry.Kind.SNAPSHOT, Entry.Kind.DELETION);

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
        Primitives.writeNumber(out, entries.size());
        entries.forEach(each -> writeEntry(out, each));
    }

    public static Versioned read(ByteBuf in) {
        var version = Version.read(in);
        long sequence = Primitives.readNumber(in);
        int count = Primitives.readNumber(in, in.readableBytes());
        var entries = new ArrayList<Entry>();
        for (int at = 0; at < count; at++) {
            entries.add(readEntry(in));
        }
        return new Versioned(version, sequence, entries);
    }

    public static void writeEntry(ByteBuf out, Entry entry) {
        out.writeByte(KINDS.indexOf(entry.kind()));
        Primitives.writeNumber(out, entry.payload().length);
        out.writeBytes(entry.payload());
    }

    public static Entry readEntry(ByteBuf in) {
        int kind = Primitives.readByte(in);
        int length = Primitives.readNumber(in, in.readableBytes());
        if (kind >= KINDS.size() || length > in.readableBytes()) {
            throw new MalformedException("invalid entry kind or length");
        }
        var payload = ByteBufUtil.getBytes(in, in.readerIndex(), length);
        in.skipBytes(length);
        return new Entry(KINDS.get(kind), payload);
    }
}
