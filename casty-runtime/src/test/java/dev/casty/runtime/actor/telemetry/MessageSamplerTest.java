package dev.casty.runtime.actor.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.Cancellable;
import dev.casty.runtime.time.Scheduler;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class MessageSamplerTest {
    private final Periods periods = new Periods();
    private final MessageSampler samples = new MessageSampler(periods);

    @Test
    void eachActorClassHasItsOwnQuotaPerPeriod() {
        assertThat(taken(int[].class)).isEqualTo(500);
        // Enough classes to cause collisions in the cache.
        Class<?> actor = int[][].class;
        for (int i = 0; i < 150; i++, actor = actor.arrayType()) {
            assertThat(taken(actor)).isEqualTo(500);
            assertThat(taken(int[].class)).isZero();
        }
        periods.next();

        assertThat(taken(int[].class)).isEqualTo(500);
    }

    private long taken(Class<?> actor) {
        return IntStream.range(0, 600).filter(_ -> samples.take(actor)).count();
    }

    private static final class Periods implements Scheduler {
        private final Queue<Runnable> waiting = new ArrayDeque<>();

        @Override
        public Cancellable schedule(long delayNanos, Runnable task) {
            waiting.add(task);
            return () -> {};
        }

        void next() {
            waiting.remove().run();
        }

        @Override
        public void shutdown() {}
    }
}
