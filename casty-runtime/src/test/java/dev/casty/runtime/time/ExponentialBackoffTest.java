package dev.casty.runtime.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ExponentialBackoffTest {
    private final ExponentialBackoff backoff = ExponentialBackoff.ofMillis(50, 500);

    @Test
    void eachDelayIsTwiceThePreviousOneUpToTheMaximum() {
        var millis = LongStream.generate(backoff::nextNanos).limit(6).map(TimeUnit.NANOSECONDS::toMillis);

        assertThat(millis).containsExactly(50L, 100L, 200L, 400L, 500L, 500L);
    }

    @Test
    void readingTheCurrentDelayDoesNotIncreaseIt() {
        assertThat(backoff.currentNanos()).isEqualTo(50_000_000);
        assertThat(backoff.hasIncreased()).isFalse();
    }

    @Test
    void aHugeMaximumDoesNotOverflow() {
        var unbounded = new ExponentialBackoff(Duration.ofNanos(3), Duration.ofNanos(Long.MAX_VALUE));

        assertThat(LongStream.generate(unbounded::nextNanos).limit(100))
                .isSorted()
                .endsWith(Long.MAX_VALUE);
    }

    @Test
    void jitterShortensADelayByUpToHalf() {
        var random = new SplittableRandom(1);
        var constant = ExponentialBackoff.ofMillis(50, 50);

        assertThat(LongStream.generate(() -> constant.nextNanos(random)).limit(20))
                .doesNotHaveDuplicates()
                .allSatisfy(nanos -> assertThat(nanos).isBetween(25_000_000L, 50_000_000L));
    }

    @Test
    void jitterDoesNotAffectLaterDelays() {
        backoff.nextNanos(new SplittableRandom(1));

        assertThat(backoff.currentNanos()).isEqualTo(100_000_000);
    }

    @Test
    void aResetRestoresTheInitialDelay() {
        backoff.increase();
        assertThat(backoff.hasIncreased()).isTrue();

        backoff.reset();

        assertThat(backoff.hasIncreased()).isFalse();
        assertThat(backoff.nextNanos()).isEqualTo(50_000_000);
    }
}
