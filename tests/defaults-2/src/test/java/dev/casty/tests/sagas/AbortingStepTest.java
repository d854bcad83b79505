package dev.casty.tests.sagas;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Prefix;
import dev.casty.annotation.Saga;
import dev.casty.annotation.Start;
import dev.casty.annotation.Step;
import dev.casty.journal.MemoryJournal;
import dev.casty.saga.GetStatus;
import dev.casty.saga.SagaStatus;
import dev.casty.saga.StepId;
import dev.casty.testkit.Simulation;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A step without a provided service has had no effect if its transaction was aborted. */
class AbortingStepTest {
    /** A delegated payment is one whose transaction the processor can't see. */
    record Order(boolean isDelegated) {}

    record Change(long cents) {}

    @Actor
    @Durable
    @Keyed("aborting_wallet")
    @Prefix("AbortingWallet")
    static final class Wallet {
        long cents = 100;

        @On
        long change(Change change) {
            cents += change.cents();
            return cents;
        }
    }

    static final class Till {
        private Till() {}

        static void book(ActorSystem system, StepId id, long cents) {
            var wallet = AbortingWalletRef.of(system);
            system.transaction(wallet).once(id.toString()).run(tx -> {
                wallet.within(tx).ask(new Change(cents));
                if (cents < 0) {
                    throw new IllegalStateException("a bug in the block");
                }
            });
        }
    }

    @Saga
    @Keyed("aborting_purchase")
    @Prefix("AbortingPurchase")
    abstract static class Purchase {
        boolean isDelegated;

        Purchase(int number) {}

        @Start
        void start(Order order) {
            isDelegated = order.isDelegated();
        }

        @Step(undo = "refund", timeout = "5s", when = "isDirect")
        void pay(AbortingPurchaseContext ctx, StepId id) {
            var wallet = AbortingWalletRef.of(ctx);
            ctx.system().transaction(wallet).once(id.toString()).run(tx -> {
                wallet.within(tx).ask(new Change(-100));
                throw new IllegalStateException("a bug in the block");
            });
        }

        @Step(undo = "refund", timeout = "5s", when = "isDelegated")
        void payAtTill(AbortingPurchaseContext ctx, StepId id) {
            Till.book(ctx.system(), id, -100);
        }

        void refund(AbortingPurchaseContext ctx, StepId id) {
            Till.book(ctx.system(), id.forUndo(), 100);
        }

        boolean isDirect() {
            return !isDelegated;
        }

        boolean isDelegated() {
            return isDelegated;
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTransactionThatAlwaysAbortsIsGivenUpAtTheTimeout(boolean isDelegated) {
        Simulation.run(1, new MemoryJournal(), sim -> {
            var purchase = AbortingPurchaseRef.of(sim.system(), 1);
            purchase.ask(new Order(isDelegated));
            sim.advance(Duration.ofSeconds(11));

            assertThat(purchase.ask(new GetStatus()).phase()).isEqualTo(SagaStatus.Phase.UNDONE);
            assertThat(AbortingWalletRef.of(sim.system()).ask(new Change(0))).isEqualTo(100);
        });
    }
}
