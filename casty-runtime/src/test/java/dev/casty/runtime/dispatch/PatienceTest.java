package dev.casty.runtime.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PatienceTest {
    private final Patience patience = new Patience(3);

    @Test
    void spinningStopsAfterRepeatedMissesAndResumesAfterAHit() {
        patience.note(false);
        patience.note(false);
        assertThat(patience.isWorthIt()).isTrue();

        patience.note(false);
        assertThat(patience.isWorthIt()).isFalse();

        patience.note(true);
        assertThat(patience.isWorthIt()).isTrue();
    }

    @Test
    void spinningIsRetriedPeriodically() {
        int tried = 0;
        for (int i = 0; i < 320; i++) {
            tried += patience.isWorthIt() ? 1 : 0;
            patience.note(false);
        }

        assertThat(tried).isBetween(10, 20);
    }
}
