package dev.casty.runtime.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.runtime.dispatch.Affinity.Loot;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class AffinityTest {
    private final Affinity affinity = new Affinity();

    /** Records a wasted steal. Its time lies in the future, so that a slow machine makes no difference. */
    static void takeInVain(Affinity affinity) {
        new Loot(affinity, System.nanoTime() + TimeUnit.HOURS.toNanos(1)).usedUp();
    }

    private static void takeWhatLasts(Affinity affinity) {
        new Loot(affinity, System.nanoTime() - TimeUnit.HOURS.toNanos(1)).usedUp();
    }

    @Test
    void stealingPausesAfterTenWastedStealsInARow() {
        for (int takings = 0; takings < 9; takings++) {
            takeInVain(affinity);
        }
        assertThat(affinity.isStrong()).isFalse();
        takeInVain(affinity);
        assertThat(affinity.isStrong()).isTrue();
    }

    @Test
    void anOccasionalUsefulStealKeepsStealingEnabled() {
        for (int takings = 0; takings < 1_000; takings++) {
            if (takings % 9 == 0) {
                takeWhatLasts(affinity);
            }
            takeInVain(affinity);
            assertThat(affinity.isStrong()).isFalse();
        }
    }

    @Test
    void aTrialPausesStealingAgainAfterTwoWastedSteals() {
        for (int takings = 0; takings < 10; takings++) {
            takeInVain(affinity);
        }
        affinity.doubt();
        assertThat(affinity.isStrong()).isFalse();
        takeInVain(affinity);
        takeInVain(affinity);
        assertThat(affinity.isStrong()).isTrue();

        affinity.doubt();
        takeWhatLasts(affinity);
        for (int takings = 0; takings < 9; takings++) {
            takeInVain(affinity);
        }
        assertThat(affinity.isStrong()).isFalse();
    }
}
