package dev.casty.tests.turns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.LoadState;
import dev.casty.annotation.On;
import dev.casty.annotation.Prefix;
import dev.casty.annotation.Provided;
import dev.casty.annotation.SaveState;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.Simulation;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A turn without a handler ends too if the user's code throws in it. */
class FailingBookkeepingTest {
    record Forward() {}

    static final class Faults {
        final Queue<Runnable> ofNextSave = new ArrayDeque<>();
    }

    @Actor
    @Durable
    @Keyed("forwarder")
    @Prefix("Forwarder")
    static final class Forwarder {
        private final Faults faults;
        int forwarded;

        Forwarder(int number, @Provided Faults faults) {
            this.faults = faults;
        }

        @On
        int forward(Forward order, ForwarderContext ctx) {
            ctx.deliverTo(CounterRef.of(ctx, 1)).send(new DeferredChangesTest.Add());
            return ++forwarded;
        }

        @SaveState
        Integer save() {
            var fault = faults.ofNextSave.poll();
            if (fault != null) {
                fault.run();
            }
            return forwarded;
        }

        @LoadState
        void load(Integer saved) {
            forwarded = saved;
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theActorHandlesItsNextMessage(boolean isError) {
        var faults = new Faults();
        Simulation.run(1, new MemoryJournal(), sim -> {
            sim.provide(Faults.class, faults);
            var forwarder = ForwarderRef.of(sim.system(), 1);
            forwarder.ask(new Forward());

            faults.ofNextSave.add(() -> {
                if (isError) {
                    throw new StackOverflowError();
                }
                throw new IllegalStateException();
            });
            sim.advance(Duration.ofSeconds(20)); // removes the confirmed delivery

            assertThat(faults.ofNextSave).isEmpty();
            assertThat(forwarder.ask(new Forward())).isEqualTo(2);
            sim.advance(Duration.ofSeconds(20));
            assertThat(CounterRef.of(sim.system(), 1).ask(new DeferredChangesTest.Total()))
                    .isEqualTo(2);
        });
    }
}
