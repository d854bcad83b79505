package dev.casty.testkit;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.testkit.Standstill.Spent;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class StandstillTest {
    private static final Duration LONG = Duration.ofMinutes(5);

    private final AtomicReference<Spent> spent = new AtomicReference<>(new Spent(Duration.ZERO, Duration.ZERO));
    private final Standstill standstill = new Standstill(Run.untold(1), Thread.currentThread(), spent::get);

    @Test
    void aTestThatIsStarvedOfCpuIsNotStalled() {
        spent.set(new Spent(LONG, Duration.ofSeconds(1)));
        standstill.look();
    }

    @Test
    void aTestThatComputesForTooLongIsStalled() {
        spent.set(new Spent(LONG, LONG));
        assertThatThrownBy(standstill::look)
                .isInstanceOf(StandstillError.class)
                .hasMessageContaining("has been computing for 300 s");
        Thread.interrupted(); // clears the detector's interrupt
    }
}
