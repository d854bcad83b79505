package dev.casty.runtime.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.runtime.dispatch.StealThrottle.Steal;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class StealThrottleTest {
    private final StealThrottle throttle = new StealThrottle();

    /** Records a wasted steal. Its time lies in the future, so that a slow machine makes no difference. */
    static void wastedSteal(StealThrottle throttle) {
        new Steal(throttle, System.nanoTime() + TimeUnit.HOURS.toNanos(1)).finished();
    }

    private static void usefulSteal(StealThrottle throttle) {
        new Steal(throttle, System.nanoTime() - TimeUnit.HOURS.toNanos(1)).finished();
    }

    @Test
    void stealingPausesAfterTenWastedStealsInARow() {
        for (int steals = 0; steals < 9; steals++) {
            wastedSteal(throttle);
        }
        assertThat(throttle.isPaused()).isFalse();
        wastedSteal(throttle);
        assertThat(throttle.isPaused()).isTrue();
    }

    @Test
    void anOccasionalUsefulStealKeepsStealingEnabled() {
        for (int steals = 0; steals < 1_000; steals++) {
            if (steals % 9 == 0) {
                usefulSteal(throttle);
            }
            wastedSteal(throttle);
            assertThat(throttle.isPaused()).isFalse();
        }
    }

    @Test
    void aTrialPausesStealingAgainAfterTwoWastedSteals() {
        for (int steals = 0; steals < 10; steals++) {
            wastedSteal(throttle);
        }
        throttle.allowTrial();
        assertThat(throttle.isPaused()).isFalse();
        wastedSteal(throttle);
        wastedSteal(throttle);
        assertThat(throttle.isPaused()).isTrue();

        throttle.allowTrial();
        usefulSteal(throttle);
        for (int steals = 0; steals < 9; steals++) {
            wastedSteal(throttle);
        }
        assertThat(throttle.isPaused()).isFalse();
    }
}
