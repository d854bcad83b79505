package dev.casty.cluster.transport.handshake;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.function.Consumer;

/** The framing of a {@link Hello} or {@link HelloReply} on the wire: magic bytes, a 2-byte length and the content. */
public final class HandshakeFrame {
    static final int MAX_BYTES = 1024;

    private static final byte[] MAGIC = {'C', 'A', 'S', 'T', 'Y', 0, '\r', '\n'};
    private static final int HEADER_BYTES = MAGIC.length + Short.BYTES;

    private HandshakeFrame() {}

    public static ByteBuf of(ByteBufAllocator buffers, Consumer<ByteBuf> content) {
        var out = buffers.buffer(MAX_BYTES).writeBytes(MAGIC).writeShort(0);
        content.accept(out);
        return out.setShort(MAGIC.length, out.readableBytes() - HEADER_BYTES);
    }

    /** Returns whether a complete frame is buffered. Throws as soon as the bytes can't be a handshake frame. */
    public static boolean isComplete(ByteBuf in) {
        int start = in.readerIndex();
        for (int i = 0; i < Math.min(MAGIC.length, in.readableBytes()); i++) {
            if (in.getByte(start + i) != MAGIC[i]) {
                throw new MalformedHandshakeException("expected a Casty handshake");
            }
        }
        return in.readableBytes() >= HEADER_BYTES && in.readableBytes() >= HEADER_BYTES + length(in);
    }

    private static int length(ByteBuf in) {
        int length = in.getUnsignedShort(in.readerIndex() + MAGIC.length);
        if (HEADER_BYTES + length > MAX_BYTES) {
            throw new MalformedHandshakeException("expected a handshake of at most " + MAX_BYTES + " bytes");
        }
        return length;
    }

    /** Reads the content of a complete frame. */
    public static ByteBuf content(ByteBuf in) {
        int length = length(in);
        return in.skipBytes(HEADER_BYTES).readSlice(length);
    }
}
