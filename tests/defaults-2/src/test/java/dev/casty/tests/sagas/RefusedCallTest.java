package dev.casty.tests.sagas;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.Result;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.OnResult;
import dev.casty.annotation.Prefix;
import dev.casty.annotation.Provided;
import dev.casty.annotation.Retry;
import dev.casty.annotation.Saga;
import dev.casty.annotation.Start;
import dev.casty.annotation.Step;
import dev.casty.journal.MemoryJournal;
import dev.casty.saga.GetStatus;
import dev.casty.saga.StepId;
import dev.casty.saga.StepRefusedException;
import dev.casty.testkit.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A step that only makes a call is judged by that call, even if it takes a {@code StepId}. */
class RefusedCallTest {
    record Place() {}

    record Charge(StepId id, boolean books) {}

    /** An external service that loses some responses, and then refuses. */
    static final class Bank {
        final List<String> requests = new ArrayList<>();
        int responsesToLose;

        void book() {
            requests.add("book");
            throw responsesToLose-- > 0
                    ? new IllegalStateException("read timed out")
                    : new StepRefusedException("the offer has expired");
        }
    }

    @Actor
    @Keyed("refused_call_gateway")
    @Prefix("RefusingGateway")
    static final class Gateway {
        private final Bank bank;

        Gateway(@Provided Bank bank) {
            this.bank = bank;
        }

        @On
        @Retry(abortOn = StepRefusedException.class)
        void charge(Charge charge) {
            if (charge.books()) {
                bank.book();
            } else {
                bank.requests.add("cancel");
            }
        }
    }

    @Saga
    @Keyed("refused_call_sale")
    @Prefix("RefusedSale")
    abstract static class Sale {
        Sale(int number) {}

        @Start
        void start(Place place) {}

        @Step(undo = "uncharge")
        void charge(StepId id, RefusedSaleContext ctx) {
            ctx.call(RefusingGatewayRef.of(ctx), new Charge(id, true));
        }

        void uncharge(StepId id, RefusedSaleContext ctx) {
            ctx.call(RefusingGatewayRef.of(ctx), new Charge(id, false));
        }

        @OnResult(Gateway.class)
        void charged(Charge charge, Result<Void> result) {}
    }

    @Test
    void aCallThatIsRefusedAtOnceIsNotUndone() {
        assertThat(requestsOfARefusedSale(0)).containsExactly("book");
    }

    @Test
    void aCallThatIsRefusedAfterALostResponseIsUndone() {
        assertThat(requestsOfARefusedSale(1)).containsExactly("book", "book", "cancel");
    }

    private static List<String> requestsOfARefusedSale(int lostResponses) {
        var bank = new Bank();
        bank.responsesToLose = lostResponses;
        Simulation.run(1, new MemoryJournal(), sim -> {
            var sale = RefusedSaleRef.of(sim.provide(Bank.class, bank).system(), 1);
            sale.ask(new Place());
            sim.advance(Duration.ofMinutes(2));

            assertThat(sale.ask(new GetStatus()).reason()).isEqualTo("charge was refused: the offer has expired");
        });
        return bank.requests;
    }
}
