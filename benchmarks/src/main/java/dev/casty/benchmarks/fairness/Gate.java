package dev.casty.benchmarks.fairness;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;

/** A latch that records when it was opened. Supports one waiting thread and one opening thread. */
final class Gate {
    private static final Duration LOOK = Duration.ofNanos(200_000);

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
    boolean awaitThatSomebodyWaits(Duration atMost) throws InterruptedException {
        long begin = System.nanoTime();
        while (!isWaitedFor()) {
            if (System.nanoTime() - begin > atMost.toNanos()) {
                return false;
            }
            Thread.sleep(LOOK);
        }
        return true;
    }

    private boolean isWaitedFor() {
        var thread = waiting;
        return thread != null && thread.getState() == Thread.State.WAITING;
    }

    void open() {
        opened = System.nanoTime();
        latch.countDown();
    }
}
