package dev.casty.tests.strict;

import static dev.casty.tests.strict.Script.ignoringFailure;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.inspect.EffectReport;
import dev.casty.inspect.RepairAction;
import dev.casty.telemetry.StuckEffect;
import dev.casty.telemetry.SystemListener;
import dev.casty.tests.strict.Account.Change;
import dev.casty.tests.strict.Account.GetBalance;
import dev.casty.tests.strict.Employer.Way;
import java.time.Duration;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that a turn that Casty may repeat changes other durable actors exactly once. */
class RepeatableTurnTest {
    enum Careless {
        ASK,
        CAUGHT_ASK,
        JOINED_ASK,
        CHAINED_ASK,
        SEND_BEFORE_READ,
        SEND_BEFORE_OTHER_READ,
        REMINDER,
        DELETION,
        FORWARDED,
        ASKED_BACK,
        HELPER_ASKS,
        HELPER_SENDS
    }

    private static void pay(Careless how, EmployerContext ctx, Script script) {
        var ada = AccountRef.of(ctx, "ada");
        switch (how) {
            case ASK -> ada.ask(new Change(100));
            case CAUGHT_ASK -> ignoringFailure(() -> ada.ask(new Change(100)));
            case JOINED_ASK ->
                ignoringFailure(() -> ada.askAsync(new Change(100)).join());
            case SEND_BEFORE_READ, SEND_BEFORE_OTHER_READ -> {
                ada.send(new Change(100));
                AccountRef.of(ctx, how == Careless.SEND_BEFORE_READ ? "ada" : "bob")
                        .ask(new GetBalance());
            }
            case CHAINED_ASK -> {
                var _ = ada.askAsync(new GetBalance()).thenCompose(balance -> ada.askAsync(new Change(100)));
                ada.ask(new GetBalance());
                throw new IllegalStateException("fails later");
            }
            case REMINDER -> ada.ask(new Account.Promise(100));
            case ASKED_BACK -> {
                ada.send(new Account.Collect());
                AccountRef.of(ctx, "bob").ask(new GetBalance());
            }
            case DELETION -> ada.ask(new Account.Close());
            case FORWARDED -> AccountRef.of(ctx, "bob").ask(new Account.Forward("ada", 100));
            case HELPER_ASKS, HELPER_SENDS -> {
                script.errand = how == Careless.HELPER_ASKS
                        ? clerk -> ignoringFailure(
                                () -> AccountRef.of(clerk, "ada").ask(new Change(100)))
                        : clerk -> AccountRef.of(clerk, "ada").send(new Change(100));
                ClerkRef.of(ctx, "cy").ask(new Clerk.Run());
            }
        }
    }

    /** Only a reminder gives the shop a state before it pays. */
    private static void approve(Deployment on, Way way) {
        EmployerRef.of(on.system(), way == Way.REMINDER ? "shop" : "office").ask(new Employer.Approve(way));
        on.advance(ofSeconds(5));
    }

    private static void assertPaid(Deployment on, long paid, long received) {
        assertThat(EmployerRef.of(on.system(), "shop").ask(new Employer.GetPaid(), ofMinutes(1)))
                .as("paid")
                .isEqualTo(paid);
        assertThat(on.gainOf("ada")).as("received").isEqualTo(received);
    }

    private static void payOnce(EmployerContext ctx) {
        AccountRef.of(ctx, "ada").once("wage").ask(new Change(100));
    }

    private static void endOutage(Deployment on) {
        on.script().isMailDown = false;
        on.script().areAccountsBroken = false;
        on.advance(ofMinutes(2));
    }

    @ParameterizedTest
    @EnumSource
    void aChangeWithoutAnIdIsRejectedUntilTheHandlerIsFixed(Careless how) {
        Deployment.everywhere(on -> {
            on.script().wage = ctx -> pay(how, ctx, on.script());
            approve(on, Way.DELIVERY);
            on.advance(ofSeconds(1));

            assertPaid(on, 0, 0);
            assertThat(on.hazards()).contains("Employer", "PayWage");

            on.script().wage = ctx -> ctx.deliverTo(AccountRef.of(ctx, "ada")).send(new Change(100));
            on.repair(EffectReport.Status.FAILING, RepairAction.RETRY);
            on.advance(ofSeconds(20));
            assertPaid(on, 100, 100);
        });
    }

    @ParameterizedTest
    @EnumSource
    void theRuleHoldsForEveryWayIn(Way way) {
        Deployment.alone(on -> {
            on.script().wage = ctx -> pay(Careless.SEND_BEFORE_READ, ctx, on.script());
            on.script().errand = ctx -> AccountRef.of(ctx, "ada").ask(new Change(100));
            approve(on, way);

            assertPaid(on, 0, 0);
            assertThat(on.script().mails).isZero();
            assertThat(on.hazards()).contains("before its own commit");
        });
    }

    @Test
    void aOnceRequestFailsWithTheFixAndAPlainAskIsNotRestricted() {
        Deployment.everywhere(on -> {
            on.script().wage = ctx -> pay(Careless.CAUGHT_ASK, ctx, on.script());
            var shop = EmployerRef.of(on.system(), "shop");

            assertThatThrownBy(() -> shop.once("a").ask(new Employer.PayWage())).hasMessageContaining("ctx.deliverTo");
            shop.ask(new Employer.PayWage());

            assertPaid(on, 100, 100);
        });
    }

    @Test
    void aHelperCannotRunATransactionWithoutAnId() {
        Deployment.alone(on -> {
            var ada = AccountRef.of(on.system(), "ada");
            on.script().errand = ctx -> ignoringFailure(
                    () -> ctx.system().transaction(ada).run(tx -> ada.within(tx).ask(new Change(100))));
            on.script().wage = ctx -> ClerkRef.of(ctx, "cy").ask(new Clerk.Run());
            approve(on, Way.DELIVERY);

            assertPaid(on, 0, 0);
        });
    }

    @Test
    void readsAndSendsAfterTheLastAskAreAllowed() {
        Deployment.everywhere(on -> {
            on.script().isMailDown = true;
            on.script().errand = ctx -> AccountRef.of(ctx, "bob").ask(new GetBalance());
            on.script().wage = ctx -> {
                ctx.self().send(new Employer.Book());
                ClerkRef.of(ctx, "cy").send(new Clerk.Run());
                AccountRef.of(ctx, "bob").send(new GetBalance());
                AccountRef.of(ctx, "ada").ask(new Account.TryChange(-5_000));
                AccountRef.of(ctx, "ada").send(new Change(100));
            };
            approve(on, Way.DELIVERY);
            endOutage(on);

            assertPaid(on, 101, 100);
            assertThat(on.hazards()).isEmpty();
        });
    }

    @Test
    void aTurnIsNotCommittedWhileItsSendIsUnconfirmed() {
        Deployment.alone(on -> {
            on.script().areAccountsPaused = true;
            on.script().wage = ctx -> pay(Careless.SEND_BEFORE_OTHER_READ, ctx, on.script());
            approve(on, Way.DELIVERY);
            on.advance(ofMinutes(2));
            on.script().areAccountsPaused = false;
            on.advance(ofMinutes(2));

            assertPaid(on, 0, 0);
        });
    }

    @Test
    void aOnceAskIsAppliedOnceAcrossRetriesAndACrash() {
        Deployment.everywhere(on -> {
            on.script().isMailDown = true;
            on.script().wage = RepeatableTurnTest::payOnce;
            approve(on, Way.DELIVERY);
            on.crash().run();
            endOutage(on);
            assertThat(on.hazards()).isEmpty();
            on.crash().run();

            assertPaid(on, 100, 100);
        });
    }

    @ParameterizedTest
    @EnumSource
    void aRetryBeyondTheRetentionIsStuck(Way way) {
        Deployment.alone(on -> {
            on.script().isMailDown = true;
            on.script().wage = ctx -> ignoringFailure(() -> payOnce(ctx));
            on.script().errand = ctx -> {
                AccountRef.of(ctx, "ada").once("wage").ask(new Change(100));
                on.script().mail();
            };
            approve(on, way);
            on.advance(ofMinutes(8));
            if (way != Way.CLERK) {
                on.crash().run();
            }
            var stuck = new ArrayList<StuckEffect>();
            on.system().listen(new SystemListener() {
                @Override
                public void effectStuck(StuckEffect effect) {
                    stuck.add(effect);
                }
            });
            on.advance(ofMinutes(4));
            endOutage(on);

            assertPaid(on, 0, 100);
            stuck.clear();
            on.advance(Duration.ofHours(1));
            assertThat(stuck).isNotEmpty();
        });
    }

    @Test
    void aTransactionIsNotRepeatedBeyondTheRetention() {
        Deployment.alone(on -> {
            var ada = AccountRef.of(on.system(), "ada");
            on.script().isMailDown = true;
            on.script().wage = ctx -> ctx.system()
                    .transaction(ada)
                    .once("wage")
                    .run(tx -> ada.within(tx).ask(new Change(100)));
            approve(on, Way.DELIVERY);
            on.advance(ofMinutes(12));
            endOutage(on);

            assertPaid(on, 0, 100);
        });
    }

    @Test
    void aOnceAskThatHasOnlyFailedDoesNotAge() {
        Deployment.alone(on -> {
            on.script().areAccountsBroken = true;
            on.script().wage = RepeatableTurnTest::payOnce;
            approve(on, Way.DELIVERY);
            on.advance(ofMinutes(12));
            endOutage(on);

            assertPaid(on, 100, 100);
        });
    }

    @Test
    void aReversalThatTheLastAttemptLeavesOutIsReported() {
        Deployment.alone(on -> {
            on.script().isMailDown = true;
            on.script().wage = ctx -> {
                payOnce(ctx);
                if (on.script().isMailDown) {
                    AccountRef.of(ctx, "ada").once("back").ask(new Change(-100));
                }
            };
            approve(on, Way.DELIVERY);
            endOutage(on);

            assertThat(on.hazards()).contains("has not repeated a once request");
        });
    }

    @Test
    void aRefusalAfterAOnceAskIsReported() {
        Deployment.everywhere(on -> {
            on.script().wage = ctx -> {
                payOnce(ctx);
                throw new IllegalArgumentException("no funds");
            };
            approve(on, Way.CALL);
            assertThat(on.hazards()).contains("doesn't undo its once request");
            on.crash().run();

            assertPaid(on, 0, 100);
        });
    }

    @Test
    void onlyTheSuccessfulAttemptGetsItsCallbacksAndTheMessagesThatComeBack() {
        Deployment.alone(on -> {
            on.script().isMailDown = true;
            on.script().errand = ctx -> EmployerRef.of(ctx, "shop").send(new Employer.Book());
            on.script().wage = ctx -> {
                ctx.pipeToSelf(
                        AccountRef.of(ctx, "ada").once("wage").askAsync(new Change(100)),
                        (self, done) -> self.send(new Employer.Book()),
                        (self, failure) -> {});
                ClerkRef.of(ctx, "cy").ask(new Clerk.Run());
            };
            approve(on, Way.DELIVERY);
            endOutage(on);

            assertPaid(on, 102, 100);
        });
    }
}
