package dev.casty.runtime.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class BackgroundLoopTest {
    private static final Duration LONG = Duration.ofHours(1);

    /** Receives the loop's thread at the beginning of each step. */
    private final BlockingQueue<Thread> steps = new LinkedBlockingQueue<>();

    private BackgroundLoop loop;

    private void create(LongSupplier step) {
        loop = new BackgroundLoop("upkeep", () -> {
            steps.add(Thread.currentThread());
            return step.getAsLong();
        });
    }

    private Thread wakeAndAwaitStep() throws InterruptedException {
        loop.wake();
        return steps.take();
    }

    @AfterEach
    void stop() {
        loop.stop();
    }

    @Test
    void aWakeUpEndsThePauseOfTheNamedDaemonThread() throws InterruptedException {
        create(LONG::toNanos);

        var thread = wakeAndAwaitStep();

        assertThat(wakeAndAwaitStep()).isSameAs(thread);
        assertThat(thread.getName()).isEqualTo("upkeep");
        assertThat(thread.isDaemon()).isTrue();
    }

    @Test
    void aWakeUpDuringAStepCausesAnotherStep() throws InterruptedException {
        var mayEnd = new CompletableFuture<Long>();
        create(mayEnd::join);
        var thread = wakeAndAwaitStep();

        loop.wake();
        loop.wake();
        mayEnd.complete(BackgroundLoop.UNTIL_WOKEN);

        thread.join();
        assertThat(steps).hasSize(1);
    }

    @Test
    void anIdleLoopHasNoThreadUntilItIsWoken() throws InterruptedException {
        create(() -> BackgroundLoop.UNTIL_WOKEN);
        var first = wakeAndAwaitStep();

        first.join();

        assertThat(wakeAndAwaitStep()).isNotSameAs(first);
    }

    @Test
    void aStopEndsASleepThatAWakeUpDoesNot() throws InterruptedException {
        create(() -> {
            loop.sleep(LONG);
            return 0;
        });
        var thread = wakeAndAwaitStep();

        loop.wake();
        assertThat(thread.join(Duration.ofMillis(50))).isFalse();
        loop.stopGracefully();

        assertThat(thread.isAlive()).isFalse();
        assertThat(steps).isEmpty();
    }

    @Test
    void stopNowInterruptsTheStepAndRunsTheExitAction() throws InterruptedException {
        var hasExited = new AtomicBoolean();
        create(() -> {
            try {
                Thread.sleep(LONG);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
            return 0;
        });
        loop.onExit(() -> hasExited.set(true));
        wakeAndAwaitStep();

        loop.stopNow();

        assertThat(loop.join(LONG)).isTrue();
        assertThat(hasExited).isTrue();
    }

    @Test
    void anInterruptStopsTheLoop() throws InterruptedException {
        create(LONG::toNanos);
        var thread = wakeAndAwaitStep();

        thread.interrupt();

        thread.join();
        assertThat(loop.isStopped()).isTrue();
    }

    @Test
    void aLoopThatIgnoresInterruptsContinues() throws InterruptedException {
        create(LONG::toNanos);
        loop.ignoreInterrupts();
        var thread = wakeAndAwaitStep();

        thread.interrupt();

        assertThat(wakeAndAwaitStep()).isSameAs(thread);
    }

    @Test
    void aLoopWithAFixedPauseReportsAFailureAndContinues() throws InterruptedException {
        var failures = new LinkedBlockingQueue<RuntimeException>();
        Runnable failing = () -> {
            throw new IllegalStateException("down");
        };
        loop = new BackgroundLoop("upkeep", Duration.ofMillis(1), failing, failures::add);

        loop.wake();

        assertThat(failures.take()).hasMessage("down");
        assertThat(failures.take()).hasMessage("down");
    }
}
