package dev.casty.cluster.link;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;

/** A reusable per-thread buffer in which an item is serialized before it is copied to an {@link Outbox}. */
final class ScratchBuffer {
    private static final int FIRST_BYTES = 512;
    private static final int MAX_KEPT_BYTES = 64 * 1024;

    private static final ThreadLocal<ScratchBuffer> OF_THREAD = ThreadLocal.withInitial(ScratchBuffer::new);

    private ByteBuf buffer = Unpooled.buffer(FIRST_BYTES);
    private boolean taken;

    private ScratchBuffer() {}

    /**
     * Returns an empty buffer, which the caller must release. Allocates a new one if the thread's buffer is in use,
     * which happens when a user's codec sends a message.
     */
    static ByteBuf take() {
        var own = OF_THREAD.get();
        if (own.taken) {
            return Unpooled.buffer(FIRST_BYTES);
        }
        own.taken = true;
        return own.buffer.clear();
    }

    static void giveBack(ByteBuf buffer) {
        var own = OF_THREAD.get();
        if (own.buffer == buffer) {
            own.taken = false;
            if (buffer.capacity() > MAX_KEPT_BYTES) {
                own.buffer = Unpooled.buffer(FIRST_BYTES);
            }
        }
    }
}
