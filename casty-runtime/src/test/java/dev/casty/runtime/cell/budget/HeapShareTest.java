package dev.casty.runtime.cell.budget;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.Cancellable;
import dev.casty.runtime.actor.host.Platform;
import dev.casty.runtime.dispatch.WorkerPool;
import dev.casty.runtime.time.Scheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HeapShareTest {
    private static final int ACTOR_BYTES = ObedientResident.BYTES;
    private static final int SHARED_BYTES = 96 * ACTOR_BYTES;

    private final List<Runnable> timers = new ArrayList<>();
    private final Platform platform = new Platform(
            () -> 0, new ManualScheduler(), new WorkerPool("unused", 1), Runnable::run, new SplittableRandom(1));
    private final HeapShare share = new HeapShare(SHARED_BYTES);
    private final MemoryBudget first = new MemoryBudget(platform, share, () -> null);
    private final MemoryBudget second = new MemoryBudget(platform, share, () -> null);

    @AfterEach
    void stopWorkers() {
        platform.shutdown();
    }

    @Test
    void aSystemMayUseWhatTheOthersLeave() {
        activate(second, 6);

        assertThat(first.limitBytes()).isEqualTo(SHARED_BYTES - 6 * ACTOR_BYTES);
    }

    @Test
    void anIdleSystemGivesBackWhatItHasBorrowed() {
        activate(first, 200);
        assertThat(first.usedBytes()).isGreaterThan(SHARED_BYTES * 3L / 4);

        activate(second, 200);
        List.copyOf(timers).forEach(Runnable::run);

        assertThat(second.usedBytes()).isGreaterThan(SHARED_BYTES / 3);
        assertThat(first.usedBytes() + second.usedBytes()).isLessThanOrEqualTo(SHARED_BYTES);
    }

    @Test
    void aClosedSystemHasNoShare() {
        activate(second, 200);

        second.close();

        assertThat(first.limitBytes()).isEqualTo(SHARED_BYTES);
    }

    private static void activate(MemoryBudget budget, int count) {
        for (int each = 0; each < count; each++) {
            budget.admit(new ObedientResident(budget));
        }
    }

    /** Keeps only the budget's short timer, which rebalances it. */
    private final class ManualScheduler implements Scheduler {
        @Override
        public Cancellable schedule(long delayNanos, Runnable task) {
            if (delayNanos < 100_000_000) {
                timers.add(task);
            }
            return () -> timers.remove(task);
        }

        @Override
        public void shutdown() {}
    }
}
