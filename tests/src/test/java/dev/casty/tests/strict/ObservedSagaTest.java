package dev.casty.tests.strict;

import static dev.casty.tests.strict.Script.ignoringFailure;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.RequestConflictException;
import dev.casty.inspect.EffectReport.Status;
import dev.casty.inspect.RepairAction;
import dev.casty.saga.GetResult;
import dev.casty.saga.GetStatus;
import dev.casty.saga.Resolve;
import dev.casty.saga.SagaStatus;
import dev.casty.saga.SagaStatus.Phase;
import dev.casty.saga.StepRefusedException;
import dev.casty.tests.strict.Account.Change;
import dev.casty.tests.strict.Account.GetBalance;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a saga undoes what it is seen to have done, and waits where it can't tell. */
class ObservedSagaTest {
    private static void change(SaleContext ctx, String owner, String id, long euros) {
        AccountRef.of(ctx, owner).once(id).ask(new Change(euros));
    }

    private static SaleRef sale(Deployment on) {
        return SaleRef.of(on.system(), "1");
    }

    private static SagaStatus run(Deployment on) {
        sale(on).ask(new Sale.Buy());
        sale(on).send(new Sale.Confirm());
        return settle(on);
    }

    private static SagaStatus settle(Deployment on) {
        on.advance(ofSeconds(90));
        return sale(on).ask(new GetStatus());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anUndoRefundsOnlyTheAsksThatWereMade(boolean calls) {
        Deployment.everywhere(on -> {
            on.script().isMailDown = true;
            on.script().step = (ctx, id) -> {
                change(ctx, "ada", id, -50);
                AccountRef.of(ctx, "cy").once(id).ask(new GetBalance());
                on.script().mail();
                change(ctx, "bob", id, -50);
            };
            var payers = List.of("cy", "bob", "ada");
            on.script().undo = (ctx, id) -> payers.forEach(each -> {
                if (calls) {
                    ctx.call(AccountRef.of(ctx, each), new Change(50));
                } else {
                    change(ctx, each, id, 50);
                }
            });
            sale(on).ask(new Sale.Buy());
            on.advance(ofSeconds(5));
            on.crash().run();

            assertThat(settle(on).phase()).isEqualTo(Phase.UNDONE);
            assertThat(payers).extracting(on::gainOf).containsOnly(0L);
            assertThat(on.hazards()).isEmpty();
            assertThat(on.health()).as("the step never addressed bob").contains("to check their dead letters");
        });
    }

    @Test
    void anAskWithAnUnknownOutcomeIsFencedOff() {
        Deployment.everywhere(on -> {
            var ids = new ArrayList<String>();
            on.script().areAccountsPaused = true;
            on.script().step = (ctx, id) -> {
                ids.add(id);
                change(ctx, "ada", id, -50);
            };
            on.script().undo = (ctx, id) -> change(ctx, "ada", id, 50);
            assertThat(run(on).phase()).isEqualTo(Phase.UNDONE);
            on.script().areAccountsPaused = false;
            on.crash().run();

            assertThatThrownBy(() -> AccountRef.of(on.system(), "ada")
                            .once(ids.getFirst())
                            .ask(new Change(-50)))
                    .isInstanceOf(RequestConflictException.class);
            assertThat(on.gainOf("ada")).isZero();
        });
    }

    @Test
    void anUndoThatNeedsTheReplyOfAnUnchangedActorWaitsForAnOperator() {
        Deployment.alone(on -> {
            on.script().isMailDown = true;
            on.script().step = (ctx, id) -> on.script().mail();
            on.script().undo = (ctx, id) ->
                    ignoringFailure(() -> AccountRef.of(ctx, "ada").once(id).ask(new Account.TryChange(50)));

            assertThat(run(on).reason())
                    .startsWith(SagaStatus.NEEDS_OPERATOR)
                    .contains("which the step hasn't changed");
            assertThat(sale(on).ask(Resolve.skip("pay")).phase()).isEqualTo(Phase.UNDONE);
            assertThat(on.gainOf("ada")).isZero();
        });
    }

    @Test
    void aRefusedStepThatHasChangedAnActorWaitsForAnOperator() {
        Deployment.everywhere(on -> {
            on.script().step = (ctx, id) -> List.of("ada", "closed").forEach(each -> change(ctx, each, id, -50));
            on.script().undo = (ctx, id) -> List.of("closed", "ada").forEach(each -> change(ctx, each, id, 50));
            assertThat(run(on).reason()).startsWith(SagaStatus.NEEDS_OPERATOR).contains("has changed", "account-ada");

            sale(on).ask(Resolve.undo("pay"));

            assertThat(settle(on).phase()).isEqualTo(Phase.UNDONE);
            assertThat(on.gainOf("ada")).isZero();
        });
    }

    @Test
    void aRefusedStepWhoseAskHasChangedNothingNeedsNoOperator() {
        Deployment.everywhere(on -> {
            on.script().step = (ctx, id) -> {
                if (!AccountRef.of(ctx, "ada").once(id).ask(new Account.TryChange(-5_000))) {
                    throw new StepRefusedException("no funds");
                }
            };

            assertThat(run(on).phase()).isEqualTo(Phase.UNDONE);
            assertThat(on.hazards()).isEmpty();
        });
    }

    @Test
    void aPlainAskOfAStepMayOnlyRead() {
        Deployment.alone(on -> {
            on.script().step =
                    (ctx, id) -> ignoringFailure(() -> AccountRef.of(ctx, "ada").ask(new Change(-50)));
            on.script().undo = (ctx, id) -> ctx.call(AccountRef.of(ctx, "ada"), new Change(50));

            assertThat(run(on).phase()).isEqualTo(Phase.UNDONE);
            assertThat(on.gainOf("ada")).isZero();
        });
    }

    @ParameterizedTest
    @CsvSource({"true, closed, 0", "true, bob, 50", "false, closed, 0", "false, bob, 50"})
    void aCallOfTheStartOrOfAnAwaitedMessageIsAwaited(boolean isOfStart, String payer, long gain) {
        Deployment.alone(on -> {
            Consumer<SaleContext> debit = ctx -> ctx.call(AccountRef.of(ctx, payer), new Change(-50));
            Consumer<SaleContext> credit = ctx -> ctx.call(AccountRef.of(ctx, "ada"), new Change(50));
            if (isOfStart) {
                on.script().start = debit;
                on.script().step = (ctx, id) -> credit.accept(ctx);
            } else {
                on.script().confirmation = debit;
                on.script().last = credit;
            }

            assertThat(run(on).phase()).isEqualTo(gain == 0 ? Phase.UNDONE : Phase.COMPLETED);
            assertThat(on.gainOf("ada")).isEqualTo(gain);
            assertThat(on.hazards()).isEmpty();
        });
    }

    @Test
    void anUnreversedCallOfTheStartIsReportedUntilAnOperatorSettlesIt() {
        Deployment.everywhere(on -> {
            on.script().start = ctx -> ctx.call(AccountRef.of(ctx, "ada"), new Change(-50));
            on.script().last = ctx -> ctx.call(AccountRef.of(ctx, "closed"), new Change(50));
            assertThat(run(on).phase()).isEqualTo(Phase.UNDONE);
            assertThat(on.health()).contains("to check their dead letters", "sale-1");

            on.crash().run();
            on.advance(ofMinutes(6));

            assertThat(on.health()).contains("sale-1");
            assertThat(on.repair(Status.DEAD_LETTER, RepairAction.DROP)).isOne();
            on.advance(ofMinutes(6));
            assertThat(on.health()).doesNotContain("sale-1");
        });
    }

    @Test
    void aReportOutlivesItsSagaAndLeavesTheKeyFree() {
        Deployment.alone(on -> {
            on.script().start = ctx -> ctx.call(AccountRef.of(ctx, "ada"), new Change(-50));
            on.script().last = ctx -> ctx.call(AccountRef.of(ctx, "closed"), new Change(50));
            run(on);

            on.advance(ofHours(25));
            on.crash().run();
            on.advance(ofMinutes(6));
            assertThat(on.health()).contains("sale-1");
            assertThatThrownBy(() -> sale(on).ask(new GetStatus())).hasMessageContaining("has been deleted");

            on.script().last = ctx -> {};
            assertThat(run(on).phase()).isEqualTo(Phase.COMPLETED);
            on.advance(ofHours(25));
            assertThat(on.health()).contains("sale-1");

            assertThat(on.repair(Status.DEAD_LETTER, RepairAction.DROP)).isOne();
            on.advance(ofMinutes(6));
            assertThat(on.health()).isEmpty();
        });
    }

    @ParameterizedTest
    @CsvSource({"1, -50, true", "2, 0, false"})
    void aCallOfTheStartIsReversedByARefundBeyondThoseOfTheSteps(int refunds, long gain, boolean isReported) {
        Deployment.alone(on -> {
            on.script().start = ctx -> ctx.call(AccountRef.of(ctx, "ada"), new Change(-50));
            on.script().step = (ctx, id) -> ctx.call(AccountRef.of(ctx, "ada"), new Change(-50));
            on.script().undo = (ctx, id) ->
                    IntStream.range(0, refunds).forEach(_ -> ctx.call(AccountRef.of(ctx, "ada"), new Change(50)));
            on.script().last = ctx -> ctx.call(AccountRef.of(ctx, "closed"), new Change(50));

            assertThat(run(on).phase()).isEqualTo(Phase.UNDONE);

            assertThat(on.gainOf("ada")).isEqualTo(gain);
            assertThat(on.health().contains("sale-1")).isEqualTo(isReported);
        });
    }

    @Test
    void aCorrectRefundOfAFailedStepCausesNoWarning() {
        Deployment.everywhere(on -> {
            on.script().isMailDown = true;
            on.script().step = (ctx, id) -> {
                change(ctx, "ada", id, -50);
                on.script().mail();
            };
            on.script().undo = (ctx, id) -> change(ctx, "ada", id, 50);

            assertThat(run(on).phase()).isEqualTo(Phase.UNDONE);

            assertThat(on.gainOf("ada")).isZero();
            assertThat(on.health()).doesNotContain("ale");
        });
    }

    @Test
    void anUndoThatForgetsAChangeIsReported() {
        Deployment.alone(on -> {
            on.script().isMailDown = true;
            on.script().step = (ctx, id) -> {
                change(ctx, "ada", id, -50);
                on.script().mail();
            };

            assertThat(run(on).phase()).isEqualTo(Phase.UNDONE);

            assertThat(on.hazards()).contains("without a message to", "account-ada");
        });
    }

    @Test
    void aPlainSendOfAStepIsReported() {
        Deployment.alone(on -> {
            on.script().step = (ctx, id) -> AccountRef.of(ctx, "closed").send(new Change(-50));

            assertThat(run(on).phase()).isEqualTo(Phase.COMPLETED);

            assertThat(on.hazards()).contains("plain send", "the step pay");
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPaymentThatAChildsStartHookRepeatsIsStillReportedAfterACrash(boolean staysDown) {
        Deployment.alone(on -> {
            on.script().isMailDown = true;
            on.script().step = (ctx, id) -> {
                ctx.actor(RunnerRef.spec()).ask(new Runner.GetReceipt());
                on.script().mail();
            };
            sale(on).ask(new Sale.Buy());
            on.advance(ofSeconds(5));
            on.script().isMailDown = staysDown;
            settle(on);

            on.crash().run();
            sale(on).send(new Sale.Confirm());
            on.advance(Duration.ofMinutes(5));

            assertThat(on.gainOf("ada")).isGreaterThan(100);
            assertThat(on.hazards()).contains("sale-1", "in a way that a retry repeats");
        });
    }

    @Test
    void aRefusalThatAStepJoinsUndoesTheSaga() {
        Deployment.alone(on -> {
            on.script().last = ctx -> AccountRef.of(ctx, "closed")
                    .once("a")
                    .askAsync(new Change(-50))
                    .join();

            assertThat(run(on).reason()).isEqualTo("finish was refused: closed");
        });
    }

    @Test
    void theFailureOfAnotherFutureIsRetriedAlthoughItsClassIsARefusal() {
        Deployment.alone(on -> {
            var answers = new ArrayDeque<>(List.of("busy", "100"));
            on.script().last = ctx -> CompletableFuture.completedFuture(answers.remove())
                    .thenApply(Long::parseLong)
                    .join();

            assertThat(run(on).phase()).isEqualTo(Phase.COMPLETED);
        });
    }

    @Test
    void aDeliveryBesideARefusedCallWaitsForAnOperator() {
        Deployment.alone(on -> {
            on.script().last = ctx -> {
                ctx.deliverTo(AccountRef.of(ctx, "ada")).send(new Change(50));
                ctx.call(AccountRef.of(ctx, "closed"), new Change(-50));
            };

            assertThat(run(on).reason()).startsWith(SagaStatus.NEEDS_OPERATOR).contains("account-ada");
        });
    }

    @Test
    void theMissingResultOfAnotherSagaWaitsForAnOperator() {
        Deployment.everywhere(on -> {
            on.script().last = ctx -> ctx.call(SaleRef.of(ctx, "expired"), new GetResult());

            assertThat(run(on).reason()).startsWith(SagaStatus.NEEDS_OPERATOR).contains("may have completed");
            assertThat(sale(on).ask(Resolve.skip("finish")).phase()).isEqualTo(Phase.COMPLETED);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anUndoThatMayAlsoReverseADiscardedCallIsNotSilent(boolean sends) {
        Deployment.alone(on -> {
            on.script().isMailDown = true;
            on.script().step = (ctx, id) -> {
                change(ctx, "ada", id, -1);
                ctx.call(AccountRef.of(ctx, "ada"), new Change(-50));
                on.script().mail();
            };
            on.script().undo = sends
                    ? (ctx, id) -> AccountRef.of(ctx, "ada").send(new Change(51))
                    : (ctx, id) -> change(ctx, "ada", id, 51);

            assertThat(run(on).needsOperator())
                    .as("a plain send can't be matched at all")
                    .isEqualTo(sends);
            assertThat(on.gainOf("ada")).isEqualTo(sends ? -1 : 50);
            assertThat(on.health()).contains("sale-1");
        });
    }
}
