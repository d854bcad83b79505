package dev.casty.cluster.replicated.paxos;

import dev.casty.cluster.transport.Loop;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Limits a proposer's concurrent rounds to what the voters' disks can take, like TCP's congestion window. Without a
 * limit, the rounds of many moving shards queue up on a slow disk until all of them time out, along with the lease
 * renewals behind them. The nodes then lose their shards and claim them again, so the overload never ends.
 *
 * <p>Runs on the loop.
 */
final class RoundLimiter {
    private static final int INITIAL_WINDOW = 4;
    private static final int MAX_WINDOW = 64;
    /** A round is slow if it takes more than this fraction of the timeout. A lease needs three writes within it. */
    private static final int SLOW_DIVISOR = 4;

    private final Loop loop;
    private final long timeoutNanos;
    private final Deque<Queued> queue = new ArrayDeque<>();
    private int window = INITIAL_WINDOW;
    private int running;

    private record Queued(Supplier<CompletableFuture<?>> start, Runnable expire, long sinceNanos) {}

    RoundLimiter(Loop loop, long timeoutNanos) {
        this.loop = loop;
        this.timeoutNanos = timeoutNanos;
    }

    /**
     * Queues an operation until the window has capacity.
     *
     * @param start starts the operation, and returns a future that completes on the loop
     * @param expire fails the operation, which has not started
     */
    void submit(Supplier<CompletableFuture<?>> start, Runnable expire) {
        queue.add(new Queued(start, expire, loop.nanoTime()));
        startNext();
    }

    private void startNext() {
        while (running < window && !queue.isEmpty()) {
            running++;
            long startNanos = loop.nanoTime();
            var _ = queue.remove()
                    .start()
                    .get()
                    .whenComplete((result, failure) -> loop.execute(() -> onDone(startNanos, failure == null)));
        }
    }

    private void onDone(long startNanos, boolean succeeded) {
        long now = loop.nanoTime();
        if (now - startNanos > timeoutNanos / SLOW_DIVISOR) {
            window = Math.max(1, window / 2);
        } else if (running >= window) {
            window = Math.min(MAX_WINDOW, window + 1);
        }
        running--;
        // Waiting is worthwhile only while rounds succeed. During an outage, callers must learn of it in time.
        while (!succeeded && !queue.isEmpty() && now - queue.element().sinceNanos() > timeoutNanos / 2) {
            queue.remove().expire().run();
        }
        startNext();
    }
}
