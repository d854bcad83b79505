package dev.casty.runtime.time;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import dev.casty.depth.CapturedLog;
import java.time.Duration;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ThreadSchedulerTest {
    private final ThreadScheduler scheduler = new ThreadScheduler("test");
    private final LinkedBlockingQueue<Object> ran = new LinkedBlockingQueue<>();

    @AfterEach
    void shutdown() {
        scheduler.shutdown();
    }

    @Test
    void tasksRunInDeadlineOrderOnTheSchedulersThread() throws InterruptedException {
        scheduler.schedule(TimeUnit.MILLISECONDS.toNanos(40), () -> ran.add("second"));
        scheduler.schedule(-1, () -> ran.add(Thread.currentThread()));

        assertThat(ran.poll(1, TimeUnit.MINUTES))
                .isInstanceOfSatisfying(
                        Thread.class, thread -> assertThat(thread).isNotSameAs(Thread.currentThread()));
        assertThat(ran.poll(1, TimeUnit.MINUTES)).isEqualTo("second");
    }

    @Test
    void aCancelledTaskDoesNotRun() throws InterruptedException {
        scheduler
                .schedule(TimeUnit.MILLISECONDS.toNanos(20), () -> ran.add("no"))
                .cancel();
        scheduler.schedule(TimeUnit.MILLISECONDS.toNanos(40), () -> ran.add("yes"));

        assertThat(ran.poll(1, TimeUnit.MINUTES)).isEqualTo("yes");
        assertThat(ran).isEmpty();
    }

    @Test
    void aTaskThatThrowsIsLoggedAndOthersStillRun() throws InterruptedException {
        try (var log = new CapturedLog(Level.WARN, ThreadScheduler.class.getName())) {
            scheduler.schedule(0, () -> {
                throw new AssertionError("on purpose");
            });
            scheduler.schedule(0, () -> ran.add("next"));

            assertThat(ran.poll(1, TimeUnit.MINUTES)).isEqualTo("next");
            await().atMost(Duration.ofMinutes(1)).until(() -> log.events().size() == 1);
        }
    }

    @Test
    void aTaskThatThrowsDoesNotAffectOthersThatShareItsTimer() throws InterruptedException {
        long delayNanos = TimeoutSweeper.MIN_TIMEOUT_NANOS;
        Runnable next = () -> ran.add("next");
        scheduler.scheduleApproximately(delayNanos, () -> {
            throw new AssertionError("on purpose");
        });
        scheduler.scheduleApproximately(delayNanos, next);

        assertThat(ran.poll(1, TimeUnit.MINUTES)).isEqualTo("next");
    }

    @Test
    void tasksStillRunAfterShutdown() throws InterruptedException {
        scheduler.schedule(TimeUnit.MILLISECONDS.toNanos(20), () -> ran.add("scheduled before"));
        scheduler.shutdown();
        scheduler.schedule(TimeUnit.MILLISECONDS.toNanos(40), () -> ran.add("scheduled after"));

        assertThat(ran.poll(1, TimeUnit.MINUTES)).isEqualTo("scheduled before");
        assertThat(ran.poll(1, TimeUnit.MINUTES)).isEqualTo("scheduled after");
    }
}
