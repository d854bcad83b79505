package dev.casty.tests.sagas;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ReplyTo;
import dev.casty.Result;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.OnResult;
import dev.casty.annotation.Prefix;
import dev.casty.annotation.Saga;
import dev.casty.annotation.Sleep;
import dev.casty.annotation.Start;
import dev.casty.annotation.Step;
import dev.casty.journal.MemoryJournal;
import dev.casty.saga.Cancel;
import dev.casty.saga.GetStatus;
import dev.casty.saga.SagaStatus;
import dev.casty.testkit.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A step that makes calls and has no undo method is a point of no return without being declared as one. */
class InferredFinalStepTest {
    record Begin() {}

    record Change(long cents) {}

    record Credit() {}

    record Confirm() {}

    /** Confirms its credits only when it is told to. */
    @Actor
    @Durable
    @Keyed("inferred_bank")
    @Prefix("InferredBank")
    static final class Bank {
        long cents = 1_000;
        List<ReplyTo<Boolean>> waiting = new ArrayList<>();

        @On
        long change(Change change) {
            cents += change.cents();
            return cents;
        }

        @On
        void credit(Credit credit, ReplyTo<Boolean> replyTo) {
            waiting.add(replyTo);
        }

        @On
        void confirm(Confirm order) {
            waiting.forEach(each -> each.send(true));
            waiting.clear();
        }
    }

    @Saga
    @Keyed("inferred_payout")
    @Prefix("InferredPayout")
    abstract static class Payout {
        Payout(int number) {}

        @Start
        void begin(Begin begin) {}

        @Step(undo = "refund")
        void debit(InferredPayoutContext ctx) {
            ctx.call(InferredBankRef.of(ctx), new Change(-10));
        }

        @Step(timeout = "1m")
        void credit(InferredPayoutContext ctx) {
            ctx.call(InferredBankRef.of(ctx), new Credit());
        }

        @Sleep
        Duration receipt() {
            return Duration.ofDays(1);
        }

        void refund(InferredPayoutContext ctx) {
            ctx.call(InferredBankRef.of(ctx), new Change(10));
        }

        @OnResult(Bank.class)
        void changed(Change change, Result<Long> result) {}

        @OnResult(Bank.class)
        void credited(Credit credit, Result<Boolean> result) {}
    }

    @Test
    void itIgnoresItsTimeoutOnceItHasMadeItsCallsAndEndsCancellation() {
        Simulation.run(1, new MemoryJournal(), sim -> {
            var payout = InferredPayoutRef.of(sim.system(), 1);
            var bank = InferredBankRef.of(sim.system());
            payout.ask(new Begin());
            sim.advance(Duration.ofMinutes(5));
            bank.ask(new Confirm());
            sim.advance(Duration.ofMinutes(2));

            assertThat(payout.ask(new GetStatus()))
                    .extracting(SagaStatus::step, SagaStatus::reason)
                    .containsExactly("receipt", "");
            assertThatThrownBy(() -> payout.ask(new Cancel("too late")))
                    .hasMessageContaining("credit has no undo method");
            assertThat(bank.ask(new Change(0))).isEqualTo(990);
        });
    }
}
