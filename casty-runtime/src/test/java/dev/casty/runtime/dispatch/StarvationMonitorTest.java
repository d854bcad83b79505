package dev.casty.runtime.dispatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.casty.depth.Depth;
import dev.casty.depth.Slow;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Handlers that occupy all carrier threads. */
@Timeout(120)
@Slow
class StarvationMonitorTest {
    private static final int HOLDING = 4 * Runtime.getRuntime().availableProcessors();
    /** Far longer than compensation takes, but shorter than the blocking handlers run. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final WorkerPool pool =
            new WorkerPool("relief", Runtime.getRuntime().availableProcessors());
    private final AtomicBoolean stop = new AtomicBoolean();

    @AfterEach
    void shutdown() {
        stop.set(true);
        pool.shutdown();
    }

    @Test
    void tasksRunWhileAllCoresCompute() throws InterruptedException {
        holdAllCores();

        assertRuns();
    }

    /** The woken worker gets no carrier, and the others stay parked. */
    @Test
    void tasksRunWhileTheApplicationsVirtualThreadsOccupyAllCarriers() throws InterruptedException {
        assertRuns();
        await().atMost(TIMEOUT).until(pool::isIdle);
        holdAllCoresOfVirtualThreads(stop);

        assertRuns();
    }

    /** The monitor parks after 100 ms without work. */
    @Test
    void tasksThatArriveAsTheMonitorParksStillRun() throws InterruptedException {
        for (int millis = 95; millis < 125; millis += Depth.stride() == 1 ? 1 : 4) {
            assertRuns();
            await().atMost(TIMEOUT).until(pool::isIdle);
            Thread.sleep(millis);
            var free = new AtomicBoolean();
            holdAllCoresOfVirtualThreads(free);

            assertRuns();
            free.set(true);
            await().atMost(TIMEOUT).until(() -> !pool.threads().isStarved());
        }
    }

    private static void holdAllCoresOfVirtualThreads(AtomicBoolean free) throws InterruptedException {
        var begun = new CountDownLatch(Runtime.getRuntime().availableProcessors());
        for (long i = begun.getCount(); i > 0; i--) {
            Thread.ofVirtual().start(() -> {
                begun.countDown();
                while (!free.get()) {
                    Thread.onSpinWait();
                }
            });
        }
        assertThat(begun.await(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)).isTrue();
    }

    @Test
    void tasksRunWhileProcessReadsOccupyAllCarriers() throws InterruptedException, IOException {
        var programs = new Process[HOLDING];
        var begun = new CountDownLatch(HOLDING);
        try {
            for (int i = 0; i < HOLDING; i++) {
                var program = new ProcessBuilder("sleep", "100").start();
                programs[i] = program;
                pool.execute(() -> {
                    begun.countDown();
                    readNothing(program);
                });
            }

            assertThat(begun.await(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)).isTrue();
            assertRuns();
        } finally {
            for (var program : programs) {
                if (program != null) {
                    program.destroy();
                }
            }
        }
    }

    private static void readNothing(Process program) {
        try (var output = program.getInputStream()) {
            output.read();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void callbacksRunWhileAllCoresCompute() throws InterruptedException {
        holdAllCores();
        var ran = new CountDownLatch(1);

        pool.executeCallback(ran::countDown);

        assertThat(ran.await(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)).isTrue();
    }

    @Test
    void thePoolReturnsToVirtualThreadsWhenCarriersAreFree() throws InterruptedException {
        holdAllCores();
        assertRuns();
        assertThat(pool.threads().isStarved()).isTrue();

        stop.set(true);

        await().atMost(TIMEOUT).until(() -> !pool.threads().isStarved());
        await().atMost(TIMEOUT).until(() -> pool.threads().compensatingCount() == 0);
    }

    private void holdAllCores() throws InterruptedException {
        var begun = new CountDownLatch(HOLDING);
        for (int i = 0; i < HOLDING; i++) {
            pool.execute(() -> {
                begun.countDown();
                while (!stop.get()) {
                    Thread.onSpinWait();
                }
            });
        }
        assertThat(begun.await(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS))
                .as("all %d have begun", HOLDING)
                .isTrue();
    }

    private void assertRuns() throws InterruptedException {
        for (int i = 0; i < 10; i++) {
            var ran = new CountDownLatch(1);
            pool.execute(ran::countDown);
            assertThat(ran.await(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)).isTrue();
        }
    }
}
