package dev.casty.runtime.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.runtime.actor.host.Platform;
import dev.casty.runtime.manual.ManualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AsyncStepsTest {
    @ParameterizedTest
    @CsvSource({"3, 3", "200, 200", "20000, 1000"})
    void eachBatchIsFollowedByAPauseOfItsOwnDuration(long batchMillis, long pauseMillis) {
        var time = new ManualTime();
        var real = Platform.production("unused", 1);
        real.shutdown();
        var steps = new AsyncSteps(new Platform(time, time, real.dispatcher(), Runnable::run, real.random()));
        long startNanos = time.nanoTime();
        var starts = new ArrayList<Long>();

        var done = steps.inBatches(List.of(1, 2, 3), 2, batch -> {
            starts.add(steps.millisSince(startNanos));
            var read = new CompletableFuture<Boolean>();
            time.schedule(Duration.ofMillis(batchMillis).toNanos(), () -> read.complete(true));
            return read;
        });
        time.advance(Duration.ofMillis(2 * batchMillis + pauseMillis));

        assertThat(starts).containsExactly(0L, batchMillis + pauseMillis);
        assertThat(done).isCompleted();
    }
}
