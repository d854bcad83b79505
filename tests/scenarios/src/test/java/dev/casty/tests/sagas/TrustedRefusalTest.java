package dev.casty.tests.sagas;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.annotation.Keyed;
import dev.casty.annotation.Prefix;
import dev.casty.annotation.Provided;
import dev.casty.annotation.Saga;
import dev.casty.annotation.Start;
import dev.casty.annotation.Step;
import dev.casty.journal.MemoryJournal;
import dev.casty.saga.GetStatus;
import dev.casty.saga.SagaStatus.Phase;
import dev.casty.saga.StepId;
import dev.casty.saga.StepRefusedException;
import dev.casty.testkit.Simulation;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A payment is declined after an attempt that has had no response. */
class TrustedRefusalTest {
    interface Gateway {
        void charge(StepId id);
    }

    @Saga
    @Keyed("trusted_ticket")
    @Prefix("TrustedTicket")
    abstract static class Ticket {
        record Buy(boolean isTrusted) {}

        boolean isTrusted;

        Ticket(int number) {}

        @Start
        void buy(Buy buy) {
            isTrusted = buy.isTrusted();
        }

        @Step(when = "isTrusted", pointOfNoReturn = true, trustRefusal = true)
        void pay(@Provided Gateway gateway, StepId id) {
            gateway.charge(id);
        }

        @Step(when = "isDoubted", pointOfNoReturn = true)
        void payWithDoubt(@Provided Gateway gateway, StepId id) {
            gateway.charge(id);
        }

        boolean isTrusted() {
            return isTrusted;
        }

        boolean isDoubted() {
            return !isTrusted;
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theSagaIsUndoneOnlyIfItsStepTrustsTheRefusal(boolean isTrusted) {
        var attempts = new AtomicInteger();
        Simulation.run(1, new MemoryJournal(), sim -> {
            sim.provide(Gateway.class, id -> {
                throw attempts.incrementAndGet() == 1
                        ? new IllegalStateException("timed out")
                        : new StepRefusedException("declined");
            });
            var ticket = TrustedTicketRef.of(sim.system(), 1);
            ticket.ask(new Ticket.Buy(isTrusted));
            sim.advance(Duration.ofMinutes(1));

            var status = ticket.ask(new GetStatus());
            assertThat(status.phase()).isEqualTo(isTrusted ? Phase.UNDONE : Phase.RUNNING);
            assertThat(status.needsOperator()).isEqualTo(!isTrusted);
        });
    }
}
