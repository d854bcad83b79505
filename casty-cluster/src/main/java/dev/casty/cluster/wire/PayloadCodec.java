package dev.casty.cluster.wire;

import dev.casty.journal.Entry;
import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.List;

/** Encodes and decodes length-prefixed byte arrays and journal entries. Input is untrusted. */
public final class PayloadCodec {

    /** The order is part of the wire protocol and the stored formats. */
    private static final List<Entry.Kind> KINDS = List.of(Entry.Kind.CHANGE, Entry.Kind.SNAPSHOT, Entry.Kind.DELETION);

    private PayloadCodec() {}

    public static void writeBytes(ByteBuf out, byte[] bytes) {
        Primitives.writeVarint(out, bytes.length);
        out.writeBytes(bytes);
    }

    public static byte[] readBytes(ByteBuf in, int maxLength) {
        int length = Primitives.readVarint(in, maxLength);
        if (length > in.readableBytes()) {
            throw new MalformedException("expected " + length + " bytes, but found " + in.readableBytes());
        }
        var bytes = new byte[length];
        in.readBytes(bytes);
        return bytes;
    }

    public static void writeEntry(ByteBuf out, Entry entry) {
        writeBytes(out.writeByte(KINDS.indexOf(entry.kind())), entry.payload());
    }

    public static Entry readEntry(ByteBuf in) {
        int kind = Primitives.readByte(in);
        if (kind >= KINDS.size()) {
            throw new MalformedException("unknown entry kind " + kind);
        }
        return new Entry(KINDS.get(kind), readBytes(in, in.readableBytes()));
    }

    public static void writeEntries(ByteBuf out, List<Entry> entries) {
        Primitives.writeVarint(out, entries.size());
        entries.forEach(each -> writeEntry(out, each));
    }

    public static List<Entry> readEntries(ByteBuf in) {
        int count = Primitives.readVarint(in, in.readableBytes());
        var entries = new ArrayList<Entry>(Math.min(count, 1024));
        for (int i = 0; i < count; i++) {
            entries.add(readEntry(in));
        }
        return entries;
    }
}
