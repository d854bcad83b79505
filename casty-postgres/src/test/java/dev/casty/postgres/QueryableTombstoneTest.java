package dev.casty.postgres;

import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.casty.ActorSystem;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.Prefix;
import dev.casty.annotation.Queryable;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A tombstone keeps an actor's journal entry, but not its row in {@code casty_state}. */
class QueryableTombstoneTest {
    @Actor
    @Durable
    @Queryable
    @Prefix("Coupon")
    static final class Coupon {
        record Issue(int cents) {}

        record Redeem(CouponRef into) {}

        int cents;

        @On
        int issue(Issue order) {
            cents += order.cents();
            return cents;
        }

        @On
        void redeem(Redeem order, CouponContext ctx) {
            ctx.deliverTo(order.into()).send(new Issue(cents));
            ctx.deleteState();
        }
    }

    private final String schema = TestDatabase.schema();
    private final PostgresJournal journal =
            PostgresJournal.at(TestDatabase.url()).schema(schema);

    private List<String> queryableAmounts() throws SQLException {
        try (var connection = DriverManager.getConnection(TestDatabase.url());
                var statement = connection.createStatement();
                var rows = statement.executeQuery("SELECT state->>'cents' FROM " + schema + ".casty_state")) {
            var amounts = new ArrayList<String>();
            while (rows.next()) {
                amounts.add(rows.getString(1));
            }
            return amounts;
        }
    }

    @Test
    void theRowDisappearsWithTheDeletionAndReturnsWithTheNextIncarnation() throws SQLException {
        try (var system =
                ActorSystem.builder().askTimeout(ofMinutes(1)).journal(journal).build()) {
            var coupon = system.actor("coupon", CouponRef.spec());
            var balance = system.actor("balance", CouponRef.spec());
            coupon.ask(new Coupon.Issue(50));
            balance.ask(new Coupon.Issue(1));

            coupon.ask(new Coupon.Redeem(balance));

            await().atMost(ofMinutes(1)).until(() -> balance.ask(new Coupon.Issue(0)) == 51);
            assertThat(queryableAmounts()).containsExactly("51");
            assertThat(journal.refreshStates())
                    .as("rows that were missing or wrong")
                    .isZero();

            system.actor("coupon", CouponRef.spec()).ask(new Coupon.Issue(7));
            assertThat(queryableAmounts()).containsExactlyInAnyOrder("51", "7");
        }
    }
}
