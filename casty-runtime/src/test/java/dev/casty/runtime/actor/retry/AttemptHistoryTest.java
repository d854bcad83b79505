package dev.casty.runtime.actor.retry;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.spi.RetrySettings;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

class AttemptHistoryTest {
    private static final RandomGenerator NO_JITTER = () -> 0;
    private static final RetryPolicy TWICE =
            RetryPolicy.EXTERNAL.with(RetrySettings.builder().maxAttempts(2).build());

    @Test
    void onlyTheHandlersFailuresUseUpAttempts() {
        var attempts = AttemptHistory.none(0)
                .missed(0, NO_JITTER)
                .failed(TWICE, false, 0, NO_JITTER)
                .missed(0, NO_JITTER);

        assertThat(attempts.total()).isEqualTo(3);
        assertThat(attempts.isExhausted()).isFalse();
        assertThat(attempts.failed(TWICE, false, 0, NO_JITTER).isExhausted()).isTrue();
    }

    @Test
    void aPermanentFailureIsTheLast() {
        assertThat(AttemptHistory.none(0)
                        .failed(RetryPolicy.EXTERNAL, true, 0, NO_JITTER)
                        .isExhausted())
                .isTrue();
    }

    @Test
    void noAttemptIsScheduledPastTheTimeLimitWhichCountsFromTheFirstFailure() {
        var policy = RetryPolicy.EXTERNAL.with(
                RetrySettings.builder().timeLimit(ofSeconds(1)).build());
        long start = ofHours(1).toNanos();
        var once = AttemptHistory.none(0).missed(0, NO_JITTER).failed(policy, false, start, NO_JITTER);

        assertThat(once.failed(policy, false, start + ofMillis(600).toNanos(), NO_JITTER)
                        .isExhausted())
                .isFalse();
        assertThat(once.failed(policy, false, start + ofMillis(601).toNanos(), NO_JITTER)
                        .isExhausted())
                .isTrue();
    }

    @Test
    void unlimitedAttemptsSurviveAnOverflowOfTheCountAndTheClock() {
        long now = Long.MAX_VALUE - 1;
        var attempts = new AttemptHistory(Integer.MAX_VALUE - 1, 5, now, now, now, false)
                .failed(RetryPolicy.EXTERNAL, false, now, NO_JITTER);

        assertThat(attempts.isExhausted()).isFalse();
        assertThat(attempts.total()).isPositive();
        assertThat(attempts.waitNanos(now)).isPositive();
    }
}
