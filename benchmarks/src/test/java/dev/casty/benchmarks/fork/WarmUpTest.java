package dev.casty.benchmarks.fork;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class WarmUpTest {
    private long clockMillis;
    private long compilerMillis;
    private final WarmUp warmUp = new WarmUp(Duration.ofSeconds(60), () -> compilerMillis, () -> clockMillis);

    @Test
    void itEndsOneWindowAfterTheLastCompilation() {
        assertThat(secondsIfCompilingUntil(30)).isEqualTo(35);
        assertThat(warmUp.hasSettled()).isTrue();
    }

    @Test
    void itOutlastsAnEarlyLull() {
        assertThat(secondsIfCompilingUntil(1)).isEqualTo(15);
    }

    @Test
    void itEndsUnsettledAtItsLimit() {
        assertThat(secondsIfCompilingUntil(100)).isEqualTo(60);
        assertThat(warmUp.hasSettled()).isFalse();
    }

    private long secondsIfCompilingUntil(long second) {
        do {
            clockMillis += 1_000;
            compilerMillis = Math.min(clockMillis, second * 1_000);
        } while (!warmUp.isOver());
        return clockMillis / 1_000;
    }
}
