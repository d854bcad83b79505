package dev.casty.tests.strict;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorContext;
import dev.casty.inspect.EffectReport.Status;
import dev.casty.inspect.RepairAction;
import dev.casty.saga.GetStatus;
import dev.casty.saga.SagaStatus.Phase;
import dev.casty.tests.strict.Account.Change;
import dev.casty.tests.strict.Employer.Way;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a rejected handler is parked instead of being retried, and that its message helps. */
class RejectionTest {
    private static void mailAndCredit(Deployment on, ActorContext<?> ctx) {
        on.script().mail();
        AccountRef.of(ctx, "ada").ask(new Change(100));
    }

    private static void reject(Deployment on, Way way) {
        on.script().wage = ctx -> mailAndCredit(on, ctx);
        on.script().errand = ctx -> mailAndCredit(on, ctx);
        EmployerRef.of(on.system(), way == Way.REMINDER ? "shop" : "office").ask(new Employer.Approve(way));
        on.advance(ofSeconds(5));
    }

    @ParameterizedTest
    @EnumSource
    void aRejectedEffectIsAttemptedAgainOnlyByAnOperatorOrARestart(Way way) {
        Deployment.everywhere(on -> {
            reject(on, way);
            assertThat(on.health()).contains("stuck deliveries");

            on.advance(ofMinutes(3));
            assertThat(on.script().mails).isOne();

            assertThat(on.repair(Status.FAILING, RepairAction.RETRY)).isOne();
            on.advance(ofMinutes(2));
            assertThat(on.script().mails).isEqualTo(2);

            on.crash().run();
            on.advance(ofMinutes(2));
            assertThat(on.script().mails).isGreaterThan(2);
            assertThat(on.gainOf("ada")).isZero();
        });
    }

    @Test
    void theMessageNamesTheFieldAndAFixForADurableActor() {
        Deployment.everywhere(on -> {
            reject(on, Way.DELIVERY);

            assertThat(on.hazards())
                    .contains("the field euros", "transient", "have Employer use ctx.deliverTo")
                    .doesNotContain("may lose", "plain send");
        });
    }

    @Test
    void theMessageSuggestsNoDeliveryToAnActorThatIsNotDurable() {
        Deployment.everywhere(on -> {
            reject(on, Way.CLERK);

            assertThat(on.hazards()).contains("have Clerk use once(id)").doesNotContain("deliverTo", "ctx.call");
        });
    }

    @Test
    void theMessageSuggestsMovingASendThatPrecedesARead() {
        Deployment.alone(on -> {
            on.script().wage = ctx -> {
                AccountRef.of(ctx, "ada").send(new Account.Promise(100));
                AccountRef.of(ctx, "bob").ask(new Account.GetBalance());
            };

            EmployerRef.of(on.system(), "office").ask(new Employer.Approve(Way.DELIVERY));
            on.advance(ofSeconds(5));

            assertThat(on.hazards()).contains("the reminders of", "follows the handler's last ask");
        });
    }

    @Test
    void theTimeoutOfAStepEndsItsParkedAttempt() {
        Deployment.alone(on -> {
            on.script().step = (ctx, id) -> mailAndCredit(on, ctx);
            var sale = SaleRef.of(on.system(), "1");

            sale.ask(new Sale.Buy());
            on.advance(ofSeconds(61));

            assertThat(sale.ask(new GetStatus()).phase()).isEqualTo(Phase.UNDONE);
            assertThat(on.script().mails).isOne();
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theLimitsOfARetryPolicyEndAParkedEffectWithoutAnotherAttempt(boolean reminds) {
        Deployment.alone(on -> {
            BonusRef.of(on.system(), "office").ask(new Bonus.Grant(reminds));

            on.advance(ofSeconds(25));
            assertThat(on.system().inspector().stuckEffects()).hasSize(2);
            on.advance(ofSeconds(10));
            assertThat(on.system().inspector().stuckEffects()).hasSize(1);
            on.advance(ofMinutes(10));

            assertThat(on.system().inspector().stuckEffects()).isEmpty();
            assertThat(on.script().mails).isEqualTo(2);
            assertThat(on.repair(Status.DEAD_LETTER, RepairAction.DROP)).isEqualTo(2);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aChangeByTheStartHookOfAChildIsAppliedAndReportedIfItPrecedesTheCommit(boolean asks) {
        Deployment.everywhere(on -> {
            on.script().wage = ctx -> {
                var runner = ctx.actor(RunnerRef.spec());
                if (asks) {
                    runner.ask(new Runner.GetReceipt());
                }
            };

            EmployerRef.of(on.system(), "office").ask(new Employer.Approve(Way.DELIVERY));
            on.advance(ofSeconds(5));

            assertThat(on.gainOf("ada")).isEqualTo(100);
            assertThat(on.hazards().contains("Employer may lose or duplicate data"))
                    .isEqualTo(asks);
        });
    }
}
