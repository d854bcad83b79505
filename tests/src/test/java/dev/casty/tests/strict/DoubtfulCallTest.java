package dev.casty.tests.strict;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorContext;
import dev.casty.saga.GetStatus;
import dev.casty.saga.Resolve;
import dev.casty.saga.SagaStatus;
import dev.casty.saga.SagaStatus.Phase;
import dev.casty.tests.strict.Account.Change;
import java.util.List;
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

    private static void assertUndoneWithoutDoubt(Deployment on, SagaStatus status) {
        assertThat(status.phase()).isEqualTo(Phase.UNDONE);
        assertThat(on.gainOf("ada")).isZero();
        assertThat(on.health()).doesNotContain("ale");
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void aCallWhoseDurableReceiverHasAskedIsUnknown(boolean refuses, boolean crashes) {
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

            assertThat(settle(on).needsOperator()).isTrue();
            assertThat(on.gainOf("ada")).isEqualTo(100);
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
    void aFailedAttemptOfAReceiverWithAServiceIsUnknown(boolean refuses) {
        Deployment.everywhere(on -> {
            callPayment(on);
            on.script().areResponsesLost = true;
            start(on);
            on.script().isCardDeclined = refuses;

            assertThat(settle(on).reason())
                    .startsWith(SagaStatus.NEEDS_OPERATOR)
                    .contains("payment-bob");
            assertThat(sale(on).ask(Resolve.skip("finish")).needsOperator()).isFalse();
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
            callPayment(on);
            on.script().areResponsesLost = true;
            on.script().lastUndo = ctx -> ctx.call(ClerkRef.of(ctx, "cy"), new Clerk.Reverse());
            on.script().reversal = ctx -> on.script().charges.clear();

            assertUndoneWithoutDoubt(on, run(on));
            assertThat(on.script().charges).isEmpty();
        });
    }

    @Test
    void aGatewayThatRefusesAfterAChangeIsUnknown() {
        Deployment.everywhere(on -> {
            on.script().last = ctx -> ctx.call(ClerkRef.of(ctx, "cy"), new Clerk.Run());
            on.script().lastUndo = ctx -> ctx.call(AccountRef.of(ctx, "ada"), new Change(100));
            on.script().errand = ctx -> List.of("ada", "closed").forEach(each -> change(ctx, each, -100));

            assertThat(run(on).needsOperator()).isTrue();
            assertThat(on.gainOf("ada")).isEqualTo(-100);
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
    void aGatewayChangesNoActorOnAGuess(boolean calls) {
        Deployment.everywhere(on -> {
            on.script().isMailDown = true;
            on.script().errand = ctx -> on.script().mail();
            on.script().reversal = ctx -> Script.ignoringFailure(() -> change(ctx, "ada", 100));
            on.script().last = ctx -> ctx.call(ClerkRef.of(ctx, "cy"), new Clerk.Run());
            on.script().lastUndo = calls
                    ? ctx -> ctx.call(ClerkRef.of(ctx, "cy"), new Clerk.Reverse())
                    : ctx -> ctx.deliverTo(ClerkRef.of(ctx, "cy")).send(new Clerk.Reverse());

            assertThat(run(on).needsOperator()).isEqualTo(calls);
            assertThat(on.gainOf("ada")).isZero();
            assertThat(on.health()).contains("sale-1");
            if (calls) {
                sale(on).ask(Resolve.retry("finish"));
                assertThat(settle(on).phase()).isEqualTo(Phase.UNDONE);
                assertThat(on.gainOf("ada")).as("the operator has decided").isEqualTo(100);
            }
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anUndoThatBypassesAGatewayInDoubtIsWithheld(boolean usesGateway) {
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
            assertThat(on.gainOf("ada")).isEqualTo(usesGateway ? 1 : 0);
            assertThat(on.health().contains("sale-1")).isEqualTo(!usesGateway);
        });
    }

    enum Charge {
        FAILED_ASK,
        ASK_WITHOUT_CHANGE,
        OWN_REQUEST
    }

    @ParameterizedTest
    @EnumSource
    void aRefundThroughAnActorWithAServiceIsNotWithheldSilently(Charge how) {
        Deployment.everywhere(on -> {
            on.script().isMailDown = true;
            on.script().areResponsesLost = how == Charge.FAILED_ASK;
            on.script().step = (ctx, id) -> {
                if (how == Charge.OWN_REQUEST) {
                    on.script().charge("bob");
                } else {
                    PaymentRef.of(ctx, "bob").once(id).ask(new Payment.Charge());
                }
                on.script().mail();
            };
            on.script().undo =
                    (ctx, id) -> ctx.deliverTo(PaymentRef.of(ctx, "bob")).send(new Payment.Refund());

            assertThat(run(on).needsOperator()).isTrue();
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
    void anAskThatIsRefusedAfterItsReceiversOwnAskWaitsAndKeepsItsId(boolean crashes) {
        Deployment.everywhere(on -> {
            on.script().payroll = ctx -> {
                AccountRef.of(ctx, "ada").once(ctx.requestId().orElseThrow()).ask(new Change(100));
                throw new IllegalArgumentException("too late");
            };
            on.script().step = (ctx, id) -> PayrollRef.of(ctx, "shop").once(id).ask(new Payroll.Pay());
            on.script().undo = (ctx, id) -> ctx.call(PayrollRef.of(ctx, "shop"), new Payroll.Pay());
            assertThat(run(on).needsOperator()).isTrue();
            if (crashes) {
                on.crash().run();
            }

            sale(on).ask(Resolve.retry("pay"));

            assertThat(settle(on).needsOperator()).isTrue();
            assertThat(on.gainOf("ada")).isEqualTo(100);
        });
    }

    @Test
    void anAskWhoseReceiverHasAskedBeforeItFailedIsUnknown() {
        Deployment.everywhere(on -> {
            on.script().isMailDown = true;
            on.script().payroll = ctx -> {
                AccountRef.of(ctx, "ada").once("wage").ask(new Change(100));
                on.script().mail();
            };
            on.script().step = (ctx, id) -> PayrollRef.of(ctx, "shop").once(id).ask(new Payroll.Pay());
            on.script().undo = (ctx, id) -> ctx.call(PayrollRef.of(ctx, "shop"), new Payroll.Pay());

            assertThat(run(on).needsOperator()).isTrue();
        });
    }
}
