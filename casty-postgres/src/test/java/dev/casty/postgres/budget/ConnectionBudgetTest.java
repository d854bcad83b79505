package dev.casty.postgres.budget;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.postgres.budget.ConnectionShares.Needs;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConnectionBudgetTest {
    private static final Needs PLAIN_NODE = new Needs(true, false, false);
    private static final Needs FULL_NODE = new Needs(true, true, true);

    /** Returns a budget whose callers never wait. */
    private static ConnectionBudget budget(int max, Needs needs) {
        return new ConnectionBudget(max, needs, 4, Duration.ZERO);
    }

    /** Takes all permits that the quota has left, and returns their number. */
    private static int exhaust(ConnectionQuota quota) {
        for (int taken = 0; ; taken++) {
            try {
                quota.acquire();
            } catch (SQLException exhausted) {
                return taken;
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "false, false, false, 3",
        "false, true, false, 4",
        "false, false, true, 5",
        "true, false, false, 4",
        "true, true, false, 5",
        "true, true, true, 6"
    })
    void everyBoundFromTheMinimumOnServesAllWorkAndIsNeverExceeded(
            boolean isNode, boolean hasViews, boolean hasEventLog, int minimum) throws SQLException {
        var needs = new Needs(isNode, hasViews, hasEventLog);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> budget(minimum - 1, needs))
                .withMessageContaining("at least " + minimum + " for this program, but was " + (minimum - 1));

        for (int max = minimum; max < 50; max++) {
            for (int outboxes = 0; outboxes <= Math.min(1, max - minimum); outboxes++) {
                var budget = budget(max, needs);
                if (outboxes > 0) {
                    budget.reserveForOutbox();
                }
                int upkeep = exhaust(budget.upkeep());
                int projections = exhaust(budget.projections());
                int queries = exhaust(budget.queries());

                assertThat(upkeep).isPositive();
                assertThat(projections > 0).isEqualTo(hasEventLog);
                assertThat(queries).isGreaterThanOrEqualTo(hasViews || hasEventLog ? 1 : 0);
                assertThat((isNode ? 2 : 1) + budget.readers() + outboxes + upkeep + projections + queries)
                        .isLessThanOrEqualTo(max);
            }
        }
    }

    @Test
    void aGenerousBoundLeavesAllReaders() {
        var budget = budget(30, FULL_NODE);

        assertThat(budget.readers()).isEqualTo(4);
        assertThat(budget.poolSize()).isEqualTo(4);
    }

    @Test
    void anOutboxNeedsOneMoreAndReturnsItOnce() throws SQLException {
        assertThatIllegalArgumentException()
                .isThrownBy(budget(4, PLAIN_NODE)::reserveForOutbox)
                .withMessageContaining("at least 5");
        var budget = budget(5, PLAIN_NODE);
        var first = budget.reserveForOutbox();

        first.release();
        first.release();
        budget.reserveForOutbox();

        assertThatIllegalArgumentException()
                .isThrownBy(budget::reserveForOutbox)
                .withMessageContaining("another outbox");
        assertThat(exhaust(budget.queries())).isOne();
    }

    @Test
    void backgroundWorkThatGetsNoConnectionKeepsNoPermit() throws SQLException {
        var budget = budget(4, PLAIN_NODE);
        var query = budget.queries().acquireForPool();

        assertThatThrownBy(budget.upkeep()::acquire).hasMessageContaining("maxConnections");
        query.release();

        assertThat(exhaust(budget.upkeep())).isOne();
    }

    @Test
    void otherWorkClosesTheIdleConnectionsOfThePoolOnlyIfThereIsABound() throws SQLException {
        var closings = new AtomicInteger();
        var unbounded = budget(ConnectionBudget.UNBOUNDED, PLAIN_NODE);
        var bounded = budget(4, PLAIN_NODE);
        unbounded.queries().onShortage(closings::incrementAndGet);
        bounded.queries().onShortage(closings::incrementAndGet);

        unbounded.upkeep().acquire();
        bounded.queries().acquireForPool().release();
        assertThat(closings).hasValue(0);

        bounded.upkeep().acquire();
        assertThat(closings).hasValue(1);
    }
}
