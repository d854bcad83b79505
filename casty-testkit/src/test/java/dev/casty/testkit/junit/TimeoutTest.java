package dev.casty.testkit.junit;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Timeout.ThreadMode.SEPARATE_THREAD;

import dev.casty.telemetry.MessageInfo;
import dev.casty.telemetry.MessageListener;
import dev.casty.testkit.CastyTest;
import dev.casty.testkit.Simulation;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A test that blocks forever ends, and is not run again. The nested classes run only when a test launches them. */
class TimeoutTest {
    private static final String MAX_BLOCKED_PROPERTY = "casty.patience";
    private static final AtomicInteger RUNS = new AtomicInteger();

    @BeforeEach
    void resetRuns() {
        RUNS.set(0);
    }

    @AfterEach
    void resetMaxBlocked() {
        System.clearProperty(MAX_BLOCKED_PROPERTY);
    }

    /** Blocks an actor's thread in a way that ignores interrupts. */
    private static void blockAnActor(Simulation sim) {
        sim.system().listen(new MessageListener() {
            @Override
            public @Nullable Object begun(MessageInfo message, @Nullable Object context) {
                return new CompletableFuture<>().join();
            }
        });
        sim.probe(String.class).send("teapot");
        sim.runUntilIdle();
    }

    static class WithFixture {
        @CastyTest(seeds = 5)
        @Timeout(value = 100, unit = MILLISECONDS)
        void onJUnitsThread(Simulation sim) {
            blockAnActor(sim);
        }

        @CastyTest(seeds = 5)
        @Timeout(value = 100, unit = MILLISECONDS, threadMode = SEPARATE_THREAD)
        void onASeparateThread(Simulation sim) {
            new CompletableFuture<>().join();
        }

        @AfterEach
        void after() {
            RUNS.incrementAndGet();
        }
    }

    @Test
    void aTimeoutEndsTheSearch() {
        assertThat(Results.of(WithFixture.class).failures()).hasSize(2).hasOnlyElementsOfType(TimeoutException.class);
        assertThat(RUNS).hasValue(2);
    }

    static class WithoutFixture {
        /** Not shared with other tests, because the run's thread may start after the timeout. */
        static final AtomicInteger STARTS = new AtomicInteger();

        @CastyTest(seeds = 5)
        @Timeout(value = 100, unit = MILLISECONDS)
        void test(Simulation sim) {
            STARTS.incrementAndGet();
            blockAnActor(sim);
        }
    }

    @Test
    void aTimeoutEndsTheSearchOfATestWithoutAFixture() {
        assertThat(Results.of(WithoutFixture.class).failure()).isInstanceOf(TimeoutException.class);
        assertThat(WithoutFixture.STARTS).hasValueLessThanOrEqualTo(1);
    }

    static class Stalled {
        @BeforeEach
        void before() {
            RUNS.incrementAndGet();
        }

        @CastyTest(seeds = 5)
        void inAnActor(Simulation sim) {
            blockAnActor(sim);
        }

        @CastyTest(seeds = 5)
        void inTheTest(Simulation sim) throws InterruptedException {
            new CountDownLatch(1).await();
        }
    }

    @Test
    void aStallIsDiagnosedOnJUnitsThread() {
        System.setProperty(MAX_BLOCKED_PROPERTY, "1");

        assertThat(Results.of(Stalled.class).failures())
                .extracting(Throwable::getMessage)
                .allMatch(message -> message.contains("blocked in real time") && message.contains("-Dcasty.seed=1"))
                .satisfiesExactlyInAnyOrder(
                        message -> assertThat(message).startsWith("The handler of"),
                        message -> assertThat(message).startsWith("The test itself"));
        assertThat(RUNS).hasValue(2);
    }
}
