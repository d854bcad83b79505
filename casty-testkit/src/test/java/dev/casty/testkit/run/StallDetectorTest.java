package dev.casty.testkit.run;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.testkit.run.StallDetector.TimeReading;
import dev.casty.testkit.scheduler.StallError;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class StallDetectorTest {
    private static final Duration LONG = Duration.ofMinutes(5);

    private final AtomicReference<TimeReading> time =
            new AtomicReference<>(new TimeReading(Duration.ZERO, Duration.ZERO));
    private final StallDetector detector =
            new StallDetector(SimulationRun.untraced(1), Thread.currentThread(), time::get);

    @Test
    void aTestThatIsStarvedOfCpuIsNotStalled() {
        time.set(new TimeReading(LONG, Duration.ofSeconds(1)));
        detector.check();
    }

    @Test
    void aTestThatComputesForTooLongIsStalled() {
        time.set(new TimeReading(LONG, LONG));
        assertThatThrownBy(detector::check)
                .isInstanceOf(StallError.class)
                .hasMessageContaining("has been computing for 300 s");
        Thread.interrupted(); // clears the detector's interrupt
    }
}
