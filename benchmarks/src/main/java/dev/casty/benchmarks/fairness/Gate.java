package dev.casty.benchmarks.fairness;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;

/** A latch that records when it was opened. Supports one waiting thread and one opening thread. */
final class Gate {
    private static final Duration POLL_INTERVAL = Duration.ofNanos(200_000);

    private final CountDownLatch latch = new CountDownLatch(1);
    private volatile @Nullable Thread waiting;
    private long opened;

    /** Waits until the gate is open, and returns the nanoseconds since it was opened. */
    long pass() throws InterruptedException {
        waiting = Thread.currentThread();
        latch.await();
        return System.nanoTime() - opened;
    }

    /** Waits until a thread is blocked at the gate. Returns false on timeout. */
    boolean awaitWaiter(Duration timeout) throws InterruptedException {
        long startNanos = System.nanoTime();
        while (!hasWaiter()) {
            if (System.nanoTime() - startNanos > timeout.toNanos()) {
                return false;
            }
            Thread.sleep(POLL_INTERVAL);
        }
        return true;
    }

    private boolean hasWaiter() {
        var thread = waiting;
        return thread != null && thread.getState() == Thread.State.WAITING;
    }

    void open() {
        opened = System.nanoTime();
        latch.countDown();
    }
}
