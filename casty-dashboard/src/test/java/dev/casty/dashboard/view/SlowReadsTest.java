package dev.casty.dashboard.view;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class SlowReadsTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final SlowReads<String> reads = new SlowReads<>();

    @Test
    void aReadThatOutlastsItsRequestServesTheNextRequestOnly() {
        var stalled = new CompletableFuture<String>();
        assertThatThrownBy(() -> reads.await("key", Duration.ZERO, () -> stalled))
                .hasMessageContaining("not responded");

        stalled.complete("first");

        assertThat(reads.await("key", TIMEOUT, () -> completedFuture("second"))).isEqualTo("first");
        assertThat(reads.await("key", TIMEOUT, () -> completedFuture("third"))).isEqualTo("third");
    }
}
