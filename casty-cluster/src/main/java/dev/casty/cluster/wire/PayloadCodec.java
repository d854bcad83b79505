package dev.casty.cluster.wire;

import dev.casty.journal.Entry;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.CompositeByteBuf;
import io.netty.buffer.Unpooled;
import java.util.List;

/** Encodes and decodes length-prefixed byte arrays and journal entries. Input is untrusted. */
public final class PayloadCodec {

    /** The order is part of the wire protocol and the stored formats. */
    private static final List<Entry.Kind> KINDS = List.of(Entry.Kind.CHANGE, Entry.Kind.SNAPSHOT, Entry.Kind.DELETION);

    private static final int MAX_ENTRY_HEADER_BYTES = 6;
    private static final int MAX_COPIED_BYTES = 1 << 20;

    private PayloadCodec() {}

    /** A composite buffer refers to the array instead of copying it, so the array must not change. */
    public static void writeBytes(ByteBuf out, byte[] bytes) {
        Primitives.writeVarint(out, bytes.length);
        if (out instanceof CompositeByteBuf parts) {
            parts.capacity(parts.writerIndex()).addComponent(true, Unpooled.wrappedBuffer(bytes));
        } else {
            out.writeBytes(bytes);
        }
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
        return Primitives.readList(in, count, PayloadCodec::readEntry);
    }

    /** Returns an upper bound for the encoded size of the entries. */
    public static long bytesOf(List<Entry> entries) {
        long bytes = 0;
        for (var each : entries) {
            bytes += each.payload().length + MAX_ENTRY_HEADER_BYTES;
        }
        return bytes;
    }

    /** Returns a buffer for writing about this many bytes, which doesn't copy the payloads if they are large. */
    public static ByteBuf bufferFor(long bytes) {
        return bytes > MAX_COPIED_BYTES ? Unpooled.compositeBuffer(Integer.MAX_VALUE) : Unpooled.buffer();
    }
}
