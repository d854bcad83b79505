package dev.casty.runtime.cell.budget;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.Cancellable;
import dev.casty.runtime.actor.host.Platform;
import dev.casty.runtime.dispatch.WorkerPool;
import dev.casty.runtime.time.Scheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs a budget against a model of the heap, in which each second ends with a collection. */
class BackstopTest {
    private static final long HEAP_BYTES = 9_000_000;
    private static final long LIMIT_BYTES = HEAP_BYTES / 3;

    private final List<Runnable> timers = new ArrayList<>();
    private long nowNanos;
    private long applicationBytes;

    /** The real size of the actors, as a multiple of their estimate. */
    private int expansion = 1;

    private boolean collects = true;
    private final Platform platform = new Platform(
            () -> nowNanos, new ManualScheduler(), new WorkerPool("unused", 1), Runnable::run, new SplittableRandom(1));
    private final MemoryBudget budget = new MemoryBudget(
            platform,
            new HeapShare(LIMIT_BYTES),
            () -> collects ? new HeapGauge.Reading(liveBytes(), HEAP_BYTES, HEAP_BYTES) : null);

    @AfterEach
    void stopWorkers() {
        platform.shutdown();
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 100})
    void underestimatedActorsNeverExhaustTheHeap(int factor) {
        expansion = factor;

        for (int second = 0; second < 100; second++) {
            run(1, 400 / factor);
            assertThat(liveBytes()).isLessThan(HEAP_BYTES);
        }
        assertThat(budget.health().toString()).contains("the heap is nearly full");
    }

    @Test
    void idleActorsGiveWayAndTheBudgetRecoversWithoutAnotherCollection() {
        run(1, 2_000);
        applicationBytes = 6_000_000;
        run(10, 0);
        assertThat(budget.usedBytes()).isLessThan(1_500_000);

        collects = false;
        run(80, 0);

        assertThat(budget.limitBytes()).isEqualTo(LIMIT_BYTES);
        assertThat(budget.health()).isEmpty();
    }

    @Test
    void actorsKeepTheirRoomIfTheApplicationFillsTheHeap() {
        run(1, 200);
        applicationBytes = 8_000_000;
        run(10, 0);

        run(100, 2);

        assertThat(budget.usedBytes()).isGreaterThanOrEqualTo(200 * ObedientResident.BYTES);
        assertThat(budget.health()).isEmpty();
    }

    @Test
    void rareCollectionsRevealTheApplicationsDataToo() {
        run(1, 200);
        applicationBytes = 8_000_000;

        for (int second = 0; second <= 200; second++) {
            collects = second % 20 == 0;
            run(1, 200 - (int) (budget.usedBytes() / ObedientResident.BYTES));
        }

        assertThat(budget.limitBytes()).isEqualTo(LIMIT_BYTES);
    }

    @Test
    void theBudgetStillShrinksAboveTheApplicationsOwnData() {
        applicationBytes = 8_000_000;

        run(100, 50);

        assertThat(liveBytes()).isLessThan(HEAP_BYTES);
    }

    @Test
    void aBudgetThatIsTurnedOffEvictsNothing() {
        budget.limitTo(Long.MAX_VALUE);
        expansion = 100;

        run(10, 100);

        assertThat(budget.usedBytes()).isEqualTo(1_000 * ObedientResident.BYTES);
    }

    @Test
    void theJvmReportsAFullCollection() {
        System.gc();

        var heap = Objects.requireNonNull(HeapGauge.ofJvm().poll(), "reading");

        assertThat(heap.liveBytes()).isBetween(1L, heap.capacityBytes());
    }

    private long liveBytes() {
        return applicationBytes + expansion * budget.usedBytes();
    }

    private void run(int seconds, int activationsPerSecond) {
        for (int second = 0; second < seconds; second++) {
            for (int each = 0; each < activationsPerSecond; each++) {
                budget.admit(new ObedientResident(budget));
            }
            nowNanos += 1_000_000_000;
            var due = List.copyOf(timers);
            timers.clear();
            due.forEach(Runnable::run);
        }
    }

    private final class ManualScheduler implements Scheduler {
        @Override
        public Cancellable schedule(long delayNanos, Runnable task) {
            timers.add(task);
            return () -> timers.remove(task);
        }

        @Override
        public void shutdown() {}
    }
}
