package dev.casty.runtime.time;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class IdleBackoffTest {
    private long now;
    private final IdleBackoff backoff = new IdleBackoff(ofMillis(200), ofSeconds(5), () -> now);

    @Test
    void thePauseGrowsWithTheIdleTimeUpToItsLimit() {
        assertThat(backoff.pauseNanos()).isEqualTo(ofMillis(200).toNanos());
        now += ofSeconds(10).toNanos();
        assertThat(backoff.pauseNanos()).isEqualTo(ofSeconds(1).toNanos());
        now += ofSeconds(600).toNanos();
        assertThat(backoff.pauseNanos()).isEqualTo(ofSeconds(5).toNanos());
    }

    @Test
    void onlyTheFirstActivityAfterAQuietTimeAsksForAWakeUp() {
        now += ofSeconds(60).toNanos();

        assertThat(backoff.reset()).isTrue();
        assertThat(backoff.reset()).isFalse();
        assertThat(backoff.pauseNanos()).isEqualTo(ofMillis(200).toNanos());
    }
}
