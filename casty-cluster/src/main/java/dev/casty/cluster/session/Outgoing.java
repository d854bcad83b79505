package dev.casty.cluster.session;

import io.netty.buffer.ByteBuf;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The sending half of a session: a sliding window of unacknowledged chunks, and the chunks waiting to enter it. */
final class Outgoing {
    /** The maximum number of unacknowledged bytes. */
    private static final int WINDOW = 4 * 1024 * 1024;

    private final Deque<Part> sent = new ArrayDeque<>();
    private final Deque<Piece> waiting = new ArrayDeque<>();
    private long lastNumber;
    private long sentBytes;

    /** A chunk that has no sequence number yet. {@code startsItem} is true if it starts at an item boundary. */
    private record Piece(ByteBuf bytes, boolean begins) {}

    /** A chunk in flight. */
    record Part(long number, ByteBuf bytes, boolean begins) {}

    /** Queues a chunk and takes ownership of it. */
    void add(ByteBuf part, boolean begins) {
        waiting.add(new Piece(part, begins));
    }

    /** Moves the next chunk into the window and returns it, or returns null if there is none or it doesn't fit. */
    @Nullable
    Part next() {
        var first = waiting.peek();
        if (first == null || sentBytes > 0 && sentBytes + first.bytes().readableBytes() > WINDOW) {
            return null;
        }
        waiting.remove();
        var part = new Part(++lastNumber, first.bytes(), first.begins());
        sent.add(part);
        sentBytes += first.bytes().readableBytes();
        return part;
    }

    /** Returns the chunks in flight, oldest first. */
    Iterable<Part> unacknowledged() {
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
    List<ByteBuf> giveUp() {
        var all = new ArrayList<Piece>();
        sent.forEach(each -> all.add(new Piece(each.bytes(), each.begins())));
        all.addAll(waiting);
        sent.clear();
        waiting.clear();
        sentBytes = 0;
        var left = new ArrayList<ByteBuf>();
        for (var piece : all) {
            if (left.isEmpty() && !piece.begins()) {
                piece.bytes().release();
            } else {
                left.add(piece.bytes());
            }
        }
        return left;
    }
}
