package dev.casty.tests.transactions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.Prefix;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Effects that an abort could not discard are rejected in a block. */
class BlockLimitsTest {
    @Actor
    @Durable
    @Prefix("Cashier")
    static final class Cashier {
        record Count() {}

        record Sell() {}

        int count;

        @On
        int count(Count request) {
            return ++count;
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
    void aDeliveryOfTheCallingHandlerIsRejected() {
        Deployment.simulated(1, app -> {
            var cashier = app.system().actor("cashier", CashierRef.spec());

            assertThat(cashier.ask(new Cashier.Sell())).contains("must not deliver or call in the block");
            app.sleep().accept(Duration.ofMinutes(1));
            assertThat(app.balances(1)).containsExactly(0L);
        });
    }
}
