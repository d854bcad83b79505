package dev.casty.runtime.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class RunLengthPredictorTest {
    private final RunLengthPredictor predictor = new RunLengthPredictor();
    /** A worker's run counter, which is odd during a run. */
    private final AtomicLong runs = new AtomicLong(1);

    private void tick(int times) {
        for (int i = 0; i < times; i++) {
            predictor.tick(1);
        }
    }

    @Test
    void runsArePredictedShortUntilOneWasLong() {
        predictor.track(runs::get);

        tick(RunLengthPredictor.LONG_TICKS - 1);
        assertThat(predictor.expectsLongRuns()).isFalse();

        tick(1);
        assertThat(predictor.expectsLongRuns()).isTrue();
    }

    @Test
    void aLateTickCountsTheElapsedTime() {
        predictor.track(runs::get);

        predictor.tick(RunLengthPredictor.LONG_TICKS);

        assertThat(predictor.expectsLongRuns()).isTrue();
    }

    @Test
    void aShortRunResetsThePrediction() {
        predictor.track(runs::get);
        tick(RunLengthPredictor.LONG_TICKS);
        runs.set(3);
        predictor.track(runs::get);

        tick(1);
        assertThat(predictor.expectsLongRuns()).isTrue();

        runs.set(4);
        tick(1);
        assertThat(predictor.expectsLongRuns()).isFalse();
    }

    @Test
    void aWorkerBetweenRunsIsNotTracked() {
        runs.set(2);
        predictor.track(runs::get);

        tick(RunLengthPredictor.LONG_TICKS);

        assertThat(predictor.expectsLongRuns()).isFalse();
    }
}
