package dev.casty.cluster.replicated.quorum;

import java.util.ArrayDeque;
import java.util.Deque;

/** The messages of one stream that occupy a window until the backup acknowledges them. Runs on the loop. */
final class Unacknowledged {
    private final ByteWindows windows;
    private final long replica;
    private final Deque<Sent> sent = new ArrayDeque<>(1);

    private record Sent(long index, long bytes) {}

    Unacknowledged(ByteWindows windows, long replica) {
        this.windows = windows;
        this.replica = replica;
    }

    void add(long index, long bytes) {
        sent.add(new Sent(index, bytes));
        windows.charge(replica, bytes);
    }

    void releaseUpTo(long index) {
        long bytes = 0;
        while (!sent.isEmpty() && sent.element().index() <= index) {
            bytes += sent.remove().bytes();
        }
        if (bytes > 0) {
            windows.release(replica, bytes);
        }
    }
}
