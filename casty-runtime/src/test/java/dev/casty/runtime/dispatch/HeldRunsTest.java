package dev.casty.runtime.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class HeldRunsTest {
    private final HeldRuns held = new HeldRuns();
    /** A worker's run counter, which is odd during a run. */
    private final AtomicLong runs = new AtomicLong(1);

    private void tick(int times) {
        for (int i = 0; i < times; i++) {
            held.tick(1);
        }
    }

    @Test
    void runsArePredictedShortUntilOneWasLong() {
        held.follow(runs::get);

        tick(HeldRuns.LONG_TICKS - 1);
        assertThat(held.areLong()).isFalse();

        tick(1);
        assertThat(held.areLong()).isTrue();
    }

    @Test
    void aLateTickCountsTheElapsedTime() {
        held.follow(runs::get);

        held.tick(HeldRuns.LONG_TICKS);

        assertThat(held.areLong()).isTrue();
    }

    @Test
    void aShortRunResetsThePrediction() {
        held.follow(runs::get);
        tick(HeldRuns.LONG_TICKS);
        runs.set(3);
        held.follow(runs::get);

        tick(1);
        assertThat(held.areLong()).isTrue();

        runs.set(4);
        tick(1);
        assertThat(held.areLong()).isFalse();
    }

    @Test
    void aWorkerBetweenRunsIsNotTracked() {
        runs.set(2);
        held.follow(runs::get);

        tick(HeldRuns.LONG_TICKS);

        assertThat(held.areLong()).isFalse();
    }
}
