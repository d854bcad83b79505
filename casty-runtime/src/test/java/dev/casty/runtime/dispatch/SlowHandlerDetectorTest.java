package dev.casty.runtime.dispatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(600)
class SlowHandlerDetectorTest {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final WorkerPool pool = new WorkerPool("long", 1);
    private final BlockedTask handling = new BlockedTask();

    /** A task that blocks in its handler until the test releases it. */
    private static final class BlockedTask implements Task {
        private final SynchronousQueue<Worker> begun = new SynchronousQueue<>();
        private final CountDownLatch mayEnd = new CountDownLatch(1);
        private final AtomicInteger notifications = new AtomicInteger();
        private volatile Object message = "the first";

        @Override
        public void run() {
            try {
                begun.put((Worker) Runner.current());
                mayEnd.await();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }

        @Override
        public @Nullable Object current() {
            return message;
        }

        @Override
        public void onLongRun(long nanos) {
            notifications.incrementAndGet();
        }

        @Override
        public String toString() {
            return "Oven(/oven)";
        }
    }

    @AfterEach
    void end() {
        handling.mayEnd.countDown();
    }

    /** Starts the task and returns its worker. Stops the pool's own monitor, so that it doesn't interfere. */
    private Worker begin() throws InterruptedException {
        pool.execute(handling);
        var worker = handling.begun.take();
        pool.shutdown();
        return worker;
    }

    @Test
    void aThreadIsNamedAfterASlowHandlerUntilItEnds() throws InterruptedException {
        var worker = begin();
        var own = worker.thread().getName();
        var runs = new SlowHandlerDetector(List.of(worker));

        runs.scan(0);
        runs.scan(4 * SECOND);
        assertThat(worker.thread().getName()).isEqualTo(own);
        runs.scan(5 * SECOND);
        assertThat(worker.thread().getName()).isEqualTo(own + " Oven(/oven)");

        handling.mayEnd.countDown();
        await().atMost(Duration.ofMinutes(1))
                .until(() -> worker.thread().getName().equals(own));
    }

    @Test
    void aSlowTaskIsNotifiedEverySecond() throws InterruptedException {
        var runs = new SlowHandlerDetector(List.of(begin()));

        for (int halves = 0; halves <= 6; halves++) {
            runs.scan(halves * SECOND / 2);
        }

        assertThat(handling.notifications).hasValue(3);
    }

    @Test
    void manyShortMessagesDoNotCountAsASlowHandler() throws InterruptedException {
        var worker = begin();
        var own = worker.thread().getName();
        var runs = new SlowHandlerDetector(List.of(worker));

        for (int second = 0; second < 10; second++) {
            handling.message = "message " + second;
            runs.scan(second * SECOND);
        }

        assertThat(handling.notifications).hasValue(0);
        assertThat(worker.thread().getName()).isEqualTo(own);
    }
}
