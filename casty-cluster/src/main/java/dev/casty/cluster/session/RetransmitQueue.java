package dev.casty.cluster.session;

import io.netty.buffer.ByteBuf;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The sending half of a session: a sliding window of unacknowledged chunks, and the chunks waiting to enter it. */
final class RetransmitQueue {
    /** The maximum number of unacknowledged bytes. */
    private static final int WINDOW_BYTES = 4 * 1024 * 1024;

    private final Deque<Chunk> sent = new ArrayDeque<>();
    private final Deque<Chunk> waiting = new ArrayDeque<>();
    private long lastNumber;
    private long sentBytes;

    /** A chunk and its sequence number. {@code startsItem} is true if it starts at an item boundary. */
    record Chunk(long number, ByteBuf bytes, boolean startsItem) {}

    /** Queues a chunk and takes ownership of it. */
    void add(ByteBuf chunk, boolean startsItem) {
        waiting.add(new Chunk(++lastNumber, chunk, startsItem));
    }

    /** Moves the next chunk into the window and returns it, or returns null if there is none or it doesn't fit. */
    @Nullable
    Chunk next() {
        var first = waiting.peek();
        if (first == null || (sentBytes > 0 && sentBytes + first.bytes().readableBytes() > WINDOW_BYTES)) {
            return null;
        }
        sent.add(waiting.remove());
        sentBytes += first.bytes().readableBytes();
        return first;
    }

    /** Returns the chunks in flight, oldest first. */
    Iterable<Chunk> unacknowledged() {
        return sent;
    }

    boolean hasUnacknowledged() {
        return !sent.isEmpty();
    }

    /** Releases the chunks up to a sequence number, and returns the number of newly acknowledged bytes. */
    long acknowledge(long number) {
        long freed = 0;
        for (var first = sent.peek(); first != null && first.number() <= number; first = sent.peek()) {
            sent.remove();
            freed += first.bytes().readableBytes();
            first.bytes().release();
        }
        sentBytes -= freed;
        return freed;
    }

    /** Removes all unacknowledged chunks, and hands those from the first item boundary on to the caller, in order. */
    List<ByteBuf> abandon() {
        var all = new ArrayList<>(sent);
        all.addAll(waiting);
        sent.clear();
        waiting.clear();
        sentBytes = 0;
        var left = new ArrayList<ByteBuf>();
        for (var queued : all) {
            if (left.isEmpty() && !queued.startsItem()) {
                queued.bytes().release();
            } else {
                left.add(queued.bytes());
            }
        }
        return left;
    }
}
