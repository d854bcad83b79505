package dev.casty.runtime.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SpinPolicyTest {
    private final SpinPolicy policy = new SpinPolicy(3);

    @Test
    void spinningStopsAfterRepeatedMissesAndResumesAfterAHit() {
        policy.record(false);
        policy.record(false);
        assertThat(policy.shouldSpin()).isTrue();

        policy.record(false);
        assertThat(policy.shouldSpin()).isFalse();

        policy.record(true);
        assertThat(policy.shouldSpin()).isTrue();
    }

    @Test
    void spinningIsRetriedPeriodically() {
        int tried = 0;
        for (int i = 0; i < 320; i++) {
            tried += policy.shouldSpin() ? 1 : 0;
            policy.record(false);
        }

        assertThat(tried).isBetween(10, 20);
    }
}
