package dev.casty.cluster.link;

import dev.casty.cluster.wire.MalformedException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.Optional;

/**
 * The header of a frame that is relayed through a third node. It has the form of a session header that is
 * addressed to another process.
 *
 * @param isForRelay true on the hop to the relay, false on the hop from it
 * @param uid the destination process on the first hop, and the source process on the second
 */
record RelayedFrame(boolean isForRelay, long uid) {
    /** Takes the place of the destination uid. Uids are random, so a collision is negligible. */
    private static final long MARK = 0x6465_746f_7572_2e31L;

    private static final long FOR_RELAY = 1;
    private static final long FORWARDED = 2;
    private static final int BYTES = 5 * Long.BYTES;

    /** Prepends this header to a frame, taking ownership of the frame. */
    ByteBuf prependTo(ByteBuf frame) {
        var header = frame.alloc()
                .buffer(BYTES, BYTES)
                .writeLong(MARK)
                .writeLong(isForRelay ? FOR_RELAY : FORWARDED)
                .writeLong(0)
                .writeLong(uid)
                .writeLong(0);
        return Unpooled.wrappedUnmodifiableBuffer(header, frame);
    }

    /** Consumes the header, or returns empty without reading anything if the frame arrived directly. */
    static Optional<RelayedFrame> read(ByteBuf in) {
        if (in.readableBytes() < BYTES || in.getLong(in.readerIndex()) != MARK) {
            return Optional.empty();
        }
        in.skipBytes(Long.BYTES);
        long kind = in.readLong();
        in.skipBytes(Long.BYTES);
        long uid = in.readLong();
        in.skipBytes(Long.BYTES);
        if (kind != FOR_RELAY && kind != FORWARDED) {
            throw new MalformedException("unknown kind of relayed frame: " + kind);
        }
        return Optional.of(new RelayedFrame(kind == FOR_RELAY, uid));
    }
}
