package dev.casty.tests.strict;

import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.journal.MemoryJournal;
import dev.casty.saga.GetStatus;
import dev.casty.saga.SagaStatus;
import dev.casty.testkit.Simulation;
import dev.casty.tests.strict.Exchange.Buy;
import dev.casty.tests.strict.Exchange.Provider;
import dev.casty.tests.strict.Exchange.Use;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Tests steps with a service whose declaration doesn't say what it does. None of them may wait for an operator. */
class StepServiceTest {
    private final List<String> calls = new ArrayList<>();

    private final Provider provider = new Provider() {
        @Override
        public long rate() {
            calls.add("rate");
            return 2;
        }

        @Override
        public void charge() {
            calls.add("charge");
        }

        @Override
        public void refund() {
            calls.add("refund");
        }
    };

    /** Checks a saga that has been undone, after a restart. */
    private void undone(Use use, Consumer<Deployment> check) {
        var script = Script.install();
        Simulation.run(1, new MemoryJournal(), sim -> {
            sim.provide(Provider.class, provider);
            ExchangeRef.of(sim.system(), "1").ask(new Buy(use));
            sim.advance(ofMinutes(2));
            sim.crash();
            sim.advance(ofMinutes(6));

            assertThat(ExchangeRef.of(sim.system(), "1").ask(new GetStatus()).phase())
                    .isEqualTo(SagaStatus.Phase.UNDONE);
            check.accept(new Deployment(script, () -> List.of(sim.system()), sim::advance, sim::crash));
        });
    }

    @Test
    void aLookupBesideARefusedCallIsNeitherUndoneNorReported() {
        undone(Use.LOOKUP, on -> {
            assertThat(calls).containsExactly("rate");
            assertThat(on.health()).isEmpty();
        });
    }

    @Test
    void aRequestBesideARefusedCallIsReported() {
        undone(Use.REQUEST, on -> {
            assertThat(calls).containsExactly("charge");
            assertThat(on.health()).contains("to check their dead letters", "exchange-1");
        });
    }

    @Test
    void anUndoAfterAServiceWithoutKnownActorsChangesAnActorAndIsReported() {
        undone(Use.ABSTRACT, on -> {
            assertThat(on.gainOf("ada")).isEqualTo(100);
            assertThat(on.health()).contains("to check their dead letters", "exchange-1");
        });
    }
}
