package dev.casty.cluster.link;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;

/** A reusable per-thread buffer in which an item is serialized before it is copied to an {@link OutboundBuffer}. */
final class ScratchBuffer {
    private static final int INITIAL_BYTES = 512;
    private static final int MAX_KEPT_BYTES = 64 * 1024;

    private static final ThreadLocal<ScratchBuffer> OF_THREAD = ThreadLocal.withInitial(ScratchBuffer::new);

    private ByteBuf buffer = Unpooled.buffer(INITIAL_BYTES);
    private boolean inUse;

    private ScratchBuffer() {}

    /**
     * Returns an empty buffer, which the caller must release. Allocates a new one if the thread's buffer is in use,
     * which happens when a user's codec sends a message.
     */
    static ByteBuf acquire() {
        var own = OF_THREAD.get();
        if (own.inUse) {
            return Unpooled.buffer(INITIAL_BYTES);
        }
        own.inUse = true;
        return own.buffer.clear();
    }

    static void release(ByteBuf buffer) {
        var own = OF_THREAD.get();
        if (own.buffer == buffer) {
            own.inUse = false;
            if (buffer.capacity() > MAX_KEPT_BYTES) {
                own.buffer = Unpooled.buffer(INITIAL_BYTES);
            }
        }
    }
}
