package dev.casty.tests.strict;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorContext;
import dev.casty.saga.GetStatus;
import dev.casty.saga.SagaStatus;
import dev.casty.saga.SagaStatus.Phase;
import dev.casty.tests.strict.Account.Change;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a refused or withdrawn request counts as one without an effect only if the evidence says so. */
class DoubtfulCallTest {
    private static SaleRef sale(Deployment on) {
        return SaleRef.of(on.system(), "1");
    }

    private static void start(Deployment on) {
        sale(on).ask(new Sale.Buy());
        sale(on).send(new Sale.Confirm());
        on.advance(ofSeconds(5));
    }

    private static SagaStatus settle(Deployment on) {
        on.advance(ofSeconds(90));
        return sale(on).ask(new GetStatus());
    }

    private static SagaStatus run(Deployment on) {
        start(on);
        return settle(on);
    }

    private static void change(ActorContext<?> ctx, String owner, long euros) {
        AccountRef.of(ctx, owner).once(ctx.deliveryId().orElseThrow()).ask(new Change(euros));
    }

    private static void callPayroll(Deployment on) {
        on.script().last = ctx -> ctx.call(PayrollRef.of(ctx, "shop"), new Payroll.Pay());
        on.script().lastUndo = ctx -> ctx.call(AccountRef.of(ctx, "ada"), new Change(-100));
    }

    private static void callPayment(Deployment on) {
        on.script().last = ctx -> ctx.call(PaymentRef.of(ctx, "bob"), new Payment.Charge());
        on.script().lastUndo = ctx -> ctx.call(PaymentRef.of(ctx, "bob"), new Payment.Refund());
    }

    private static void assertIsReported(Deployment on) {
        on.advance(ofMinutes(6));
        assertThat(on.health()).contains("to check their dead letters");
    }

    private static void assertUndoneWithoutDoubt(Deployment on, SagaStatus status) {
        assertThat(status.phase()).isEqualTo(Phase.UNDONE);
        assertThat(on.gainOf("ada")).isZero();
        assertThat(on.health()).doesNotContain("ale");
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void aRejectedCallWhoseDurableReceiverHasAskedIsReported(boolean refuses, boolean crashes) {
        Deployment.everywhere(on -> {
            callPayroll(on);
            on.script().isMailDown = crashes || !refuses;
            on.script().payroll = ctx -> {
                change(ctx, "ada", 100);
                on.script().mail();
                throw new IllegalArgumentException("too late");
            };
            start(on);
            if (crashes) {
                // Only the receiver's stored ask is left as evidence.
                on.script().payroll = ctx -> {
                    throw refuses ? new IllegalArgumentException("too late") : new IllegalStateException("down");
                };
                on.crash().run();
            }

            assertThat(settle(on).phase()).isEqualTo(Phase.UNDONE);
            assertThat(on.gainOf("ada")).isEqualTo(100);
            on.crash().run();
            assertIsReported(on);
        });
    }

    @Test
    void aReceiverThatReversesItsAskAndRefusesNeedsNoOperator() {
        Deployment.everywhere(on -> {
            callPayroll(on);
            on.script().payroll = ctx -> {
                AccountRef.of(ctx, "ada").once("hold").ask(new Change(-100));
                AccountRef.of(ctx, "ada").once("release").ask(new Change(100));
                throw new IllegalArgumentException("too late");
            };

            assertThat(run(on).phase()).isEqualTo(Phase.UNDONE);
            assertThat(on.gainOf("ada")).isZero();
        });
    }

    @Test
    void otherRolledBackAttemptsOfADurableReceiverAreCertain() {
        Deployment.everywhere(on -> {
            callPayroll(on);
            on.script().isMailDown = true;
            on.script().payroll = ctx -> {
                Script.ignoringFailure(() -> change(ctx, "closed", 100));
                on.script().mail();
            };
            start(on);
            on.crash().run();

            assertUndoneWithoutDoubt(on, settle(on));
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFailedAttemptOfAReceiverWithAServiceIsReported(boolean refuses) {
        Deployment.everywhere(on -> {
            callPayment(on);
            on.script().areResponsesLost = true;
            start(on);
            on.script().isCardDeclined = refuses;

            assertThat(settle(on).phase()).as("the service may be a lookup").isEqualTo(Phase.UNDONE);
            on.crash().run();
            assertIsReported(on);
        });
    }

    @Test
    void aStepWithAnIdRefundsSuchAnAttempt() {
        Deployment.everywhere(on -> {
            on.script().areResponsesLost = true;
            on.script().step = (ctx, id) -> ctx.call(PaymentRef.of(ctx, "bob"), new Payment.Charge());
            on.script().undo = (ctx, id) -> ctx.call(PaymentRef.of(ctx, "bob"), new Payment.Refund());

            assertThat(run(on).phase()).isEqualTo(Phase.UNDONE);
            assertThat(on.script().charges).isEmpty();
        });
    }

    @Test
    void theFirstRefusalOfAReceiverWithAServiceIsCertain() {
        Deployment.everywhere(on -> {
            callPayment(on);
            on.script().isCardDeclined = true;

            assertUndoneWithoutDoubt(on, run(on));
        });
    }

    @Test
    void anUndoThatOnlyUsesTheOutsideWorldRunsInDoubt() {
        Deployment.everywhere(on -> {
            on.script().last = ctx -> ctx.call(ClerkRef.of(ctx, "cy"), new Clerk.Run());
            on.script().errand = ctx -> on.script().charge("bob");
            on.script().areResponsesLost = true;
            on.script().lastUndo = ctx -> ctx.call(ClerkRef.of(ctx, "cy"), new Clerk.Reverse());
            on.script().reversal = ctx -> on.script().charges.clear();

            assertUndoneWithoutDoubt(on, run(on));
            assertThat(on.script().charges).isEmpty();
        });
    }

    @Test
    void aGatewayThatRefusesAfterAChangeIsReported() {
        Deployment.everywhere(on -> {
            on.script().last = ctx -> ctx.call(ClerkRef.of(ctx, "cy"), new Clerk.Run());
            on.script().lastUndo = ctx -> ctx.call(AccountRef.of(ctx, "ada"), new Change(100));
            on.script().errand = ctx -> List.of("ada", "closed").forEach(each -> change(ctx, each, -100));

            assertThat(run(on).phase()).isEqualTo(Phase.UNDONE);
            assertThat(on.gainOf("ada")).isEqualTo(-100);
            assertIsReported(on);
        });
    }

    @Test
    void aGatewayWhoseOnlyAskWasRefusedIsCertain() {
        Deployment.everywhere(on -> {
            on.script().last = ctx -> ctx.call(ClerkRef.of(ctx, "cy"), new Clerk.Run());
            on.script().lastUndo = ctx -> ctx.call(AccountRef.of(ctx, "ada"), new Change(100));
            on.script().errand = ctx -> change(ctx, "closed", -100);

            assertUndoneWithoutDoubt(on, run(on));
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aGatewayThatChangesAnActorOnAGuessIsReported(boolean calls) {
        Deployment.everywhere(on -> {
            on.script().isMailDown = true;
            on.script().errand = ctx -> on.script().mail();
            on.script().reversal = ctx -> change(ctx, "ada", 100);
            on.script().last = ctx -> ctx.call(ClerkRef.of(ctx, "cy"), new Clerk.Run());
            on.script().lastUndo = calls
                    ? ctx -> ctx.call(ClerkRef.of(ctx, "cy"), new Clerk.Reverse())
                    : ctx -> ctx.deliverTo(ClerkRef.of(ctx, "cy")).send(new Clerk.Reverse());

            assertThat(run(on).phase())
                    .as("its request may be a harmless cancellation")
                    .isEqualTo(Phase.UNDONE);
            assertThat(on.gainOf("ada")).isEqualTo(100);
            assertThat(on.hazards()).contains("account-ada to undo a step of", "sale-1");
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anUndoThatBypassesAGatewayInDoubtIsReported(boolean usesGateway) {
        Deployment.alone(on -> {
            on.script().isMailDown = true;
            on.script().errand = ctx -> on.script().mail();
            on.script().last = ctx -> ctx.call(ClerkRef.of(ctx, "cy"), new Clerk.Run());
            on.script().lastUndo = ctx -> {
                ctx.deliverTo(AccountRef.of(ctx, "ada")).send(new Change(1));
                if (usesGateway) {
                    ctx.call(ClerkRef.of(ctx, "cy"), new Clerk.Reverse());
                }
            };

            assertThat(run(on).phase()).isEqualTo(Phase.UNDONE);
            assertThat(on.gainOf("ada")).isEqualTo(1);
            assertThat(on.health().contains("sale-1")).isEqualTo(!usesGateway);
        });
    }

    enum Charge {
        FAILED_ASK,
        ASK_WITHOUT_CHANGE,
        OWN_REQUEST,
        OWN_REQUEST_AFTER_AN_ASK
    }

    /** Makes the first step charge the card, and then time out. */
    private static void chargeInDoubt(Deployment on, Charge how) {
        on.script().isMailDown = true;
        on.script().areResponsesLost = how == Charge.FAILED_ASK;
        on.script().step = (ctx, id) -> {
            switch (how) {
                case FAILED_ASK, ASK_WITHOUT_CHANGE ->
                    PaymentRef.of(ctx, "bob").once(id).ask(new Payment.Charge());
                case OWN_REQUEST -> on.script().charge("bob");
                case OWN_REQUEST_AFTER_AN_ASK -> {
                    Script.ignoringFailure(
                            () -> AccountRef.of(ctx, "closed").once(id).ask(new Change(1)));
                    on.script().charge("bob");
                }
            }
            on.script().mail();
        };
    }

    @ParameterizedTest
    @EnumSource(names = {"FAILED_ASK", "ASK_WITHOUT_CHANGE"})
    void aRefundThatOnlyUsesTheServiceOfAnActorIsMade(Charge how) {
        Deployment.everywhere(on -> {
            chargeInDoubt(on, how);
            on.script().undo =
                    (ctx, id) -> ctx.deliverTo(PaymentRef.of(ctx, "bob")).send(new Payment.Refund());

            assertUndoneWithoutDoubt(on, run(on));
            assertThat(on.script().charges).isEmpty();
        });
    }

    /** The step leaves the same evidence as one that has failed before its message to that actor. */
    @ParameterizedTest
    @EnumSource(names = {"OWN_REQUEST", "OWN_REQUEST_AFTER_AN_ASK"})
    void aRefundThroughAnActorThatTheStepHasNotAddressedBecomesAReport(Charge how) {
        Deployment.everywhere(on -> {
            chargeInDoubt(on, how);
            on.script().undo =
                    (ctx, id) -> ctx.deliverTo(PaymentRef.of(ctx, "bob")).send(new Payment.Refund());

            assertThat(run(on).phase()).isEqualTo(Phase.UNDONE);
            assertThat(on.script().charges).containsExactly("bob");
            assertIsReported(on);
        });
    }

    @Test
    void aChargeThatTheStepNeverRequestedIsNotRefunded() {
        Deployment.everywhere(on -> {
            var refunds = new AtomicInteger();
            on.script().isMailDown = true;
            on.script().step = (ctx, id) -> {
                on.script().mail();
                ctx.call(PaymentRef.of(ctx, "bob"), new Payment.Charge());
            };
            on.script().undo = (ctx, id) -> ctx.call(PaymentRef.of(ctx, "bob"), new Payment.Refund());
            on.script().afterRefund = ctx -> refunds.incrementAndGet();

            assertThat(run(on).phase()).isEqualTo(Phase.UNDONE);
            assertThat(refunds).hasValue(0);
        });
    }

    @Test
    void aRefundThatDependsOnARolledBackRecordIsReported() {
        Deployment.everywhere(on -> {
            chargeInDoubt(on, Charge.FAILED_ASK);
            on.script().undo =
                    (ctx, id) -> ctx.deliverTo(PaymentRef.of(ctx, "bob")).send(new Payment.RefundIfRecorded());

            assertThat(run(on).phase()).isEqualTo(Phase.UNDONE);
            assertThat(on.script().charges).containsExactly("bob");
            assertIsReported(on);
        });
    }

    enum Guess {
        OWN_FIELD,
        SEND,
        ONCE_ASK,
        CAUGHT_ONCE_ASK
    }

    @ParameterizedTest
    @EnumSource
    void aRefundThatWouldChangeAnActorOnAGuessBecomesAReport(Guess guess) {
        Deployment.everywhere(on -> {
            chargeInDoubt(on, Charge.FAILED_ASK);
            on.script().afterRefund = ctx -> {
                var account = AccountRef.of(ctx, "ada");
                switch (guess) {
                    case OWN_FIELD -> {}
                    case SEND -> account.send(new Change(100));
                    case ONCE_ASK -> account.once("refund").ask(new Change(100));
                    case CAUGHT_ONCE_ASK ->
                        Script.ignoringFailure(() -> account.once("refund").ask(new Change(100)));
                }
            };
            on.script().undo = (ctx, id) -> {
                var payment = PaymentRef.of(ctx, "bob").once(id);
                if (guess == Guess.OWN_FIELD) {
                    payment.ask(new Payment.Voucher());
                } else {
                    payment.ask(new Payment.Refund());
                }
            };

            assertThat(run(on).phase()).isEqualTo(Phase.UNDONE);
            assertThat(on.gainOf("ada")).isZero();
            assertThat(PaymentRef.of(on.system(), "bob").ask(new Payment.GetVouchers()))
                    .isZero();
            assertIsReported(on);
        });
    }

    @Test
    void aRefusalAfterAnOrderToAnActorWithAServiceIsReported() {
        Deployment.alone(on -> {
            on.script().step = (ctx, id) -> {
                PaymentRef.of(ctx, "bob").once(id).ask(new Payment.Charge());
                throw new IllegalArgumentException("sold out");
            };

            assertThat(run(on).phase()).isEqualTo(Phase.UNDONE);
            assertThat(on.hazards()).contains("payment-bob use its service");
        });
    }

    @Test
    void aReceiverThatFailsAfterAskingAGatewayIsReported() {
        Deployment.everywhere(on -> {
            callPayroll(on);
            on.script().areResponsesLost = true;
            on.script().errand = ctx -> on.script().charge("bob");
            on.script().payroll = ctx -> ClerkRef.of(ctx, "cy").ask(new Clerk.Run());

            assertThat(run(on).phase()).isEqualTo(Phase.UNDONE);
            assertThat(on.health()).contains("to check their dead letters");
        });
    }

    @Test
    void aRefusedCallBesideAnIdLeavesNoReport() {
        Deployment.alone(on -> {
            on.script().isCardDeclined = true;
            on.script().step = (ctx, id) -> ctx.call(PaymentRef.of(ctx, "bob"), new Payment.Charge());
            on.script().undo = (ctx, id) -> ctx.call(PaymentRef.of(ctx, "bob"), new Payment.Refund());

            assertUndoneWithoutDoubt(on, run(on));
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anAskThatIsRefusedAfterItsReceiversOwnAskIsReported(boolean crashes) {
        Deployment.everywhere(on -> {
            on.script().payroll = ctx -> {
                AccountRef.of(ctx, "ada").once(ctx.requestId().orElseThrow()).ask(new Change(100));
                throw new IllegalArgumentException("too late");
            };
            on.script().step = (ctx, id) -> PayrollRef.of(ctx, "shop").once(id).ask(new Payroll.Pay());
            on.script().undo = (ctx, id) -> ctx.call(PayrollRef.of(ctx, "shop"), new Payroll.Pay());
            assertThat(run(on).phase()).isEqualTo(Phase.UNDONE);
            if (crashes) {
                on.crash().run();
            }

            assertThat(on.gainOf("ada")).isEqualTo(100);
            assertIsReported(on);
        });
    }

    @Test
    void anAskWhoseReceiverHasAskedBeforeItFailedIsReported() {
        Deployment.everywhere(on -> {
            on.script().isMailDown = true;
            on.script().payroll = ctx -> {
                AccountRef.of(ctx, "ada").once("wage").ask(new Change(100));
                on.script().mail();
            };
            on.script().step = (ctx, id) -> PayrollRef.of(ctx, "shop").once(id).ask(new Payroll.Pay());
            on.script().undo = (ctx, id) -> ctx.call(PayrollRef.of(ctx, "shop"), new Payroll.Pay());

            assertThat(run(on).phase()).isEqualTo(Phase.UNDONE);
            assertIsReported(on);
        });
    }
}
