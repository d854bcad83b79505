package dev.casty.tests.kit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.Simulation;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A seed must replay a run whenever the garbage collector happens to run. */
class GarbageCollectionTest {
    @Actor
    @Durable
    static class Counter {
        record Increment() {}

        int count;

        @On
        void on(Increment increment) {
            count++;
        }
    }

    @Test
    void aCollectionWhileAnActorIsPassivatedDoesNotChangeTheRun() {
        assertThat(steps(System::gc)).isEqualTo(steps(() -> {}));
    }

    private static long steps(Runnable whilePassivated) {
        var spec = GarbageCollectionTest_CounterRef.spec().passivateAfter(Duration.ofSeconds(1));
        try (var simulation = Simulation.seeded(1, new MemoryJournal())) {
            simulation.actor("counter", spec).send(new Counter.Increment());
            simulation.advance(Duration.ofMinutes(1));
            whilePassivated.run();
            simulation.actor("counter", spec);
            simulation.runUntilIdle();
            return simulation.steps();
        }
    }
}
