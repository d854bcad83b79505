package dev.casty.cluster.session;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The receiving half of a session, which detects duplicate chunks and buffers those that arrive out of order. */
final class ReorderBuffer {
    /** Limits the out-of-order buffer. Further chunks are dropped and must be retransmitted. */
    private static final int MAX_EARLY_BYTES = 1024 * 1024;

    /** Out-of-order chunks by sequence number. They are heap copies, so they need no release. */
    private final Map<Long, ByteBuf> early = new HashMap<>();

    private int earlyBytes;
    private long session;
    private long last;

    /** How an incoming chunk relates to the stream. */
    enum ChunkOrder {
        /** The next chunk in order. */
        NEXT,
        /** The first chunk of a new session. The rest of the previous session will never arrive. */
        NEW_SESSION,
        DUPLICATE,
        /** An earlier chunk is missing. */
        EARLY,
        /** The chunk belongs to an ended session. */
        STALE
    }

    ChunkOrder arrived(long ofSession, long number) {
        if (ofSession < session) {
            return ChunkOrder.STALE;
        }
        if (ofSession > session) {
            if (number != 1) {
                if (session == 0) {
                    session = ofSession;
                }
                return ChunkOrder.EARLY;
            }
            session = ofSession;
            last = 1;
            early.clear();
            earlyBytes = 0;
            return ChunkOrder.NEW_SESSION;
        }
        if (number <= last) {
            return ChunkOrder.DUPLICATE;
        }
        if (number > last + 1) {
            return ChunkOrder.EARLY;
        }
        last = number;
        return ChunkOrder.NEXT;
    }

    /** Buffers a copy of an out-of-order chunk, if it belongs to the current session and fits. */
    void buffer(long ofSession, long number, ByteBuf chunk) {
        int size = chunk.readableBytes();
        if (ofSession == session && earlyBytes + size <= MAX_EARLY_BYTES && !early.containsKey(number)) {
            early.put(number, Unpooled.copiedBuffer(chunk));
            earlyBytes += size;
        }
    }

    /** Removes and returns the next chunk in order, or null if it isn't buffered. */
    @Nullable
    ByteBuf next() {
        var next = early.isEmpty() ? null : early.remove(last + 1);
        if (next != null) {
            last++;
            earlyBytes -= next.readableBytes();
        }
        return next;
    }

    long session() {
        return session;
    }

    long last() {
        return last;
    }
}
