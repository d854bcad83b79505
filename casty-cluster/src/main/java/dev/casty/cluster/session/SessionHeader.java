package dev.casty.cluster.session;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.Optional;

/**
 * The header of a session frame, with the chunk's sequence number and a cumulative acknowledgement for the opposite
 * direction.
 *
 * @param to the uid of the destination; another process at the same address drops the frame
 * @param session the sender's session number, which increases with each new session
 * @param number the chunk's sequence number, starting at 1 in each session; 0 for a pure acknowledgement
 * @param acknowledgedSession the peer's session that is being acknowledged, or 0
 * @param acknowledged the highest sequence number received in order
 */
record SessionHeader(long to, long session, long number, long acknowledgedSession, long acknowledged) {
    private static final int BYTES = 5 * Long.BYTES;
    /** Copying a chunk of up to this size is cheaper than composing two buffers. */
    private static final int MAX_COPIED_BYTES = 2048;

    /** Prepends this header to a chunk, taking ownership of the chunk. */
    ByteBuf prependTo(ByteBuf chunk) {
        if (chunk.readableBytes() <= MAX_COPIED_BYTES) {
            var frame = chunk.alloc().buffer(BYTES + chunk.readableBytes());
            write(frame).writeBytes(chunk);
            chunk.release();
            return frame;
        }
        var header = write(chunk.alloc().buffer(BYTES, BYTES));
        // Slice it, because the wrapper would include the bytes before the reader index.
        return Unpooled.wrappedUnmodifiableBuffer(header, chunk.slice());
    }

    /** Returns a frame that consists only of this header. */
    ByteBuf toFrame() {
        return write(Unpooled.buffer(BYTES, BYTES));
    }

    private ByteBuf write(ByteBuf header) {
        return header.writeLong(to)
                .writeLong(session)
                .writeLong(number)
                .writeLong(acknowledgedSession)
                .writeLong(acknowledged);
    }

    /** Consumes a header, or returns empty if it is invalid. */
    static Optional<SessionHeader> read(ByteBuf in) {
        if (in.readableBytes() < BYTES) {
            return Optional.empty();
        }
        var frame = new SessionHeader(in.readLong(), in.readLong(), in.readLong(), in.readLong(), in.readLong());
        return frame.session > 0 && frame.number >= 0 && frame.acknowledged >= 0
                ? Optional.of(frame)
                : Optional.empty();
    }
}
