package dev.casty.tests.transactions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.OnStop;
import dev.casty.annotation.Prefix;
import dev.casty.transaction.Transaction;
import dev.casty.transaction.TransactionAbortedException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** An abort discards what depends on the aborted changes, and nothing else. */
class AbortedWorkTest {
    private static volatile CompletableFuture<String> approval = new CompletableFuture<>();

    @Actor
    @Durable
    @Keyed("tx_agent")
    @Prefix("Agent")
    static final class Agent {
        record Earn(long cents) {}

        /** Pays account 2, and takes the money back if that fails. */
        record Forward(long cents) {}

        record AwaitApproval() {}

        record Fail() {}

        long cents;

        Agent(int number) {}

        @On
        long earn(Earn earn) {
            cents += earn.cents();
            return cents;
        }

        @On
        void forward(Forward forward, AgentContext ctx) {
            cents -= forward.cents();
            ctx.pipeToSelf(
                    AccountRef.of(ctx, 2).askAsync(new Account.Credit(forward.cents())),
                    (self, balance) -> {},
                    (self, failure) -> self.send(new Earn(forward.cents())));
        }

        @On
        CompletionStage<String> await(AwaitApproval request) {
            return approval;
        }

        @On
        void fail(Fail fail) {
            throw new IllegalStateException("a bug");
        }

        @OnStop
        void payOut(AgentContext ctx) {
            AccountRef.of(ctx, 3).send(new Account.Credit(cents));
            cents = 0;
        }
    }

    @Test
    void neitherACallbackNorTheStopHookPaysForAnAbortedHandler() {
        Deployment.simulated(1, app -> {
            var agent = AgentRef.of(app.system(), 1);
            agent.ask(new Agent.Earn(100));

            abort(app, tx -> agent.within(tx).ask(new Agent.Forward(70)));

            assertThat(agent.ask(new Agent.Earn(0))).isEqualTo(100);
            assertThat(app.balances(2, 3)).containsOnly(0L);
        });
    }

    @Test
    void theStopHookPaysNothingWhenAFailingHandlerRestartsOrStopsItsActor() {
        Deployment.simulated(1, app -> {
            var agent = AgentRef.of(app.system(), 1);
            for (int run = 0; run < 5; run++) {
                assertThatThrownBy(() -> app.system().transaction(agent).run(tx -> {
                            agent.within(tx).ask(new Agent.Earn(100));
                            agent.within(tx).ask(new Agent.Fail());
                        }))
                        .isInstanceOf(TransactionAbortedException.class);
            }
            app.sleep().accept(Duration.ofSeconds(10));

            assertThat(app.balances(3)).containsOnly(0L);
        });
    }

    @Test
    void aReplyToAnEarlierAskOutlastsTheAbort() {
        Deployment.simulated(1, app -> {
            approval = new CompletableFuture<>();
            var agent = AgentRef.of(app.system(), 1);
            var reply = agent.askAsync(new Agent.AwaitApproval(), Duration.ofHours(1));

            abort(app, tx -> {
                agent.within(tx).ask(new Agent.Earn(0));
                approval.complete("approved");
            });

            assertThat(reply).isCompletedWithValue("approved");
        });
    }

    private static void abort(Deployment app, Consumer<Transaction> work) {
        var empty = app.account(1);
        assertThatThrownBy(() -> app.system()
                        .transaction(AgentRef.of(app.system(), 1), empty)
                        .run(work.andThen(tx -> empty.within(tx).ask(new Account.Debit(1)))))
                .isInstanceOf(InsufficientFunds.class);
        app.sleep().accept(Duration.ofSeconds(10));
    }
}
