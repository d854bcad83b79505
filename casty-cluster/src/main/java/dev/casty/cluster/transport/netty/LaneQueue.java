package dev.casty.cluster.transport.netty;

import dev.casty.cluster.transport.Lane;
import io.netty.buffer.ByteBuf;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** A thread-safe queue, bounded in bytes, of the frames waiting in one lane to one node. */
final class LaneQueue {
    /** The approximate memory overhead per frame. Without it, a lane of tiny frames would far exceed its bound. */
    static final int OVERHEAD = 64;

    final Lane lane;
    private final int bound;
    private final Queue<ByteBuf> frames = new ConcurrentLinkedQueue<>();
    private final AtomicLong bytes = new AtomicLong();

    LaneQueue(Lane lane, int bound) {
        this.lane = lane;
        this.bound = bound;
    }

    /** Takes ownership of the frame, unless the queue is full, in which case it returns false. */
    boolean offer(ByteBuf frame) {
        int size = sizeOf(frame);
        if (bytes.addAndGet(size) > bound) {
            bytes.addAndGet(-size);
            return false;
        }
        frames.add(frame);
        return true;
    }

    @Nullable
    ByteBuf poll() {
        var frame = frames.poll();
        if (frame != null) {
            bytes.addAndGet(-sizeOf(frame));
        }
        return frame;
    }

    private static int sizeOf(ByteBuf frame) {
        return frame.readableBytes() + OVERHEAD;
    }

    boolean isEmpty() {
        return frames.isEmpty();
    }

    /** Returns the queued bytes, including overhead. */
    long bytes() {
        return bytes.get();
    }
}
