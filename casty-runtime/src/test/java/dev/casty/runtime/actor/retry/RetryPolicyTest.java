package dev.casty.runtime.actor.retry;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorFailedException;
import dev.casty.Supervision;
import dev.casty.runtime.actor.delivery.DeliveryTerms;
import dev.casty.spi.RetrySettings;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RetryPolicyTest {
    private static final RandomGenerator NO_JITTER = () -> 0;
    private static final RandomGenerator FULL_JITTER = () -> -1;

    private static List<Long> backoffMillis(RetryPolicy policy, RandomGenerator random, int... failures) {
        return IntStream.of(failures)
                .mapToObj(each -> Math.round(policy.backoffNanos(each, random) / 1e6))
                .toList();
    }

    @Test
    void theBackoffDoublesAndJitterAddsUpToAFifth() {
        assertThat(backoffMillis(RetryPolicy.EXTERNAL, NO_JITTER, 1, 2, 3)).containsExactly(200L, 400L, 800L);
        assertThat(backoffMillis(RetryPolicy.EXTERNAL, FULL_JITTER, 1, 2, 3)).containsExactly(240L, 480L, 960L);
    }

    @Test
    void theBackoffKeepsItsJitterAtTheMaximum() {
        assertThat(backoffMillis(RetryPolicy.EXTERNAL, FULL_JITTER, 20, Integer.MAX_VALUE))
                .containsOnly(25_000L);
        assertThat(backoffMillis(RetryPolicy.EXTERNAL, NO_JITTER, 20, Integer.MAX_VALUE))
                .containsOnly(20_833L);
    }

    @Test
    void supervisionAllowsBetweenOneAndNineAttempts() {
        assertThat(IntStream.of(0, 3, 100)
                        .map(restarts ->
                                RetryPolicy.attemptsUnder(Supervision.restart().maxRestarts(restarts))))
                .containsExactly(1, 3, 9);
    }

    @Test
    void aTimeLimitReplacesTheDefaultNumberOfAttempts() {
        var defaults = RetryPolicy.of(new DeliveryTerms(DeliveryTerms.Kind.ORDINARY, 3, RetrySettings.NONE, 0));
        var settings = RetrySettings.builder().timeLimit(ofHours(1));

        assertThat(defaults.with(settings.build()).maxAttempts()).isEqualTo(Integer.MAX_VALUE);
        assertThat(defaults.with(settings.maxAttempts(5).build()).maxAttempts()).isEqualTo(5);
    }

    @Test
    void aDefaultBoundOfTheBackoffYieldsToADeclaredOne() {
        var fast = RetryPolicy.REMINDER.with(
                RetrySettings.builder().maxBackoff(ofSeconds(1)).build());
        var slow = RetryPolicy.EXTERNAL.with(
                RetrySettings.builder().initialBackoff(ofMinutes(1)).build());

        assertThat(backoffMillis(fast, FULL_JITTER, 1, 9)).containsOnly(1_000L);
        assertThat(backoffMillis(slow, NO_JITTER, 1, 9)).containsOnly(60_000L);
    }

    @Test
    void abortOnMatchesSubclassesAndCausesButNotWrappers() {
        var policy = RetryPolicy.EXTERNAL.with(
                RetrySettings.builder().abortOn(RuntimeException.class).build());

        assertThat(policy.aborts(new IOException(new IllegalStateException()))).isTrue();
        assertThat(policy.aborts(new ActorFailedException("failed", new CompletionException(new IOException()))))
                .isFalse();
    }

    @Test
    void aCycleOfCausesEndsTheSearch() {
        var first = new IOException();
        first.initCause(new IOException(first));

        assertThat(RetryPolicy.EXTERNAL.aborts(first)).isFalse();
    }
}
