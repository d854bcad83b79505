package dev.casty.tests.transactions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.Result;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.OnResult;
import dev.casty.annotation.Prefix;
import dev.casty.cluster.ClusterScope;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Effects that an abort could not discard are rejected in a block. */
class BlockLimitsTest {
    enum Way {
        DELIVERY,
        DELIVERY_WITH_ID,
        CALL
    }

    @Actor
    @Durable
    @Prefix("Cashier")
    static final class Cashier {
        record Count() {}

        record Sell() {}

        record Order(Way way) {}

        record Pay(Way way) {}

        record Remind() {}

        int count;

        @On
        int count(Count request) {
            return ++count;
        }

        @On
        void order(Order order, CashierContext ctx) {
            if (order.way() == Way.CALL) {
                ctx.call(ctx.self(), new Pay(order.way()));
            } else {
                ctx.deliverTo(ctx.self()).send(new Pay(order.way()));
            }
        }

        @On
        int pay(Pay pay, CashierContext ctx) {
            var account = AccountRef.of(ctx, 1);
            var plain = ctx.system().transaction(account);
            (pay.way() == Way.DELIVERY ? plain : plain.once(ctx.deliveryId().orElseThrow()))
                    .run(tx -> account.within(tx).ask(new Account.Credit(5)));
            throw new IllegalStateException("fails after the commit");
        }

        @OnResult(Cashier.class)
        void paid(Pay call, Result<Integer> result) {}

        @On
        void remind(Remind remind, CashierContext ctx) {
            ctx.system().transaction(AccountRef.of(ctx, 1)).run(tx -> ctx.remind("bonus", Duration.ZERO, new Count()));
        }

        @On
        String sell(Sell order, CashierContext ctx) {
            var account = AccountRef.of(ctx, 1);
            try {
                ctx.system()
                        .transaction(account)
                        .run(tx -> ctx.deliverTo(account).send(new Account.Credit(5)));
                return "sold";
            } catch (IllegalStateException e) {
                return String.valueOf(e.getMessage());
            }
        }
    }

    @Test
    void anAskToANamedDurableActorIsRejected() {
        Deployment.simulated(1, app -> {
            var cashier = app.system().actor("cashier", CashierRef.spec());

            assertThatThrownBy(
                            () -> app.system().transaction(app.account(1)).run(tx -> cashier.ask(new Cashier.Count())))
                    .hasMessageContaining("was not sent");
            assertThat(cashier.ask(new Cashier.Count())).isEqualTo(1);
        });
    }

    @Test
    void anAskToANamedDurableActorIsRejectedOnEveryNode() {
        Deployment.simulatedCluster(1, app -> {
            for (int node = 0; node < 3; node++) {
                var system = app.node().apply(node);
                var cashier = system.actor("cashier", CashierRef.spec().scope(ClusterScope.cluster()));
                assertThat(cashier.ask(new Cashier.Count())).isEqualTo(node + 1);

                assertThatThrownBy(() -> system.transaction(AccountRef.of(system, 1))
                                .run(tx -> cashier.send(new Cashier.Count())))
                        .hasMessageContaining("was not sent");
            }
        });
    }

    @ParameterizedTest
    @CsvSource({"false, 0", "true, 5"})
    void aProjectionPaysAtMostOnce(boolean hasId, long paid) {
        Deployment.simulated(1, app -> {
            app.system().projections().start(new BonusProjector(new Bonus(app.system(), hasId)));
            app.account(1).ask(new Account.Credit(100));
            app.sleep().accept(Duration.ofMinutes(1));

            assertThat(app.balances(2)).containsExactly(paid);
        });
    }

    @Test
    void aDeliveryOfTheCallingHandlerIsRejected() {
        Deployment.simulated(1, app -> {
            var cashier = app.system().actor("cashier", CashierRef.spec());

            assertThat(cashier.ask(new Cashier.Sell())).contains("must not deliver or call");
            app.sleep().accept(Duration.ofMinutes(1));
            assertThat(app.balances(1)).containsExactly(0L);
        });
    }

    @Test
    void aReminderOfTheCallingHandlerIsRejected() {
        Deployment.simulated(
                1,
                app -> assertThatThrownBy(() ->
                                app.system().actor("cashier", CashierRef.spec()).ask(new Cashier.Remind()))
                        .hasMessageContaining("must not use reminders"));
    }

    @ParameterizedTest
    @CsvSource({"DELIVERY, 0", "DELIVERY_WITH_ID, 5", "CALL, 0"})
    void aHandlerThatIsRetriedPaysAtMostOnce(Way way, long paid) {
        Deployment.simulated(1, app -> {
            app.system().actor("cashier", CashierRef.spec()).ask(new Cashier.Order(way));
            app.sleep().accept(Duration.ofMinutes(1));

            assertThat(app.balances(1)).containsExactly(paid);
        });
    }
}
