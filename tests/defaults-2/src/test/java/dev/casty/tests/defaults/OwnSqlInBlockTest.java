package dev.casty.tests.defaults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Prefix;
import dev.casty.annotation.Queryable;
import dev.casty.depth.Slow;
import dev.casty.tests.fixtures.TestSchema;
import dev.casty.transaction.Transaction;
import dev.casty.transaction.TransactionAbortedException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** Once a block has asked a participant, its own SQL sees everything that the participant has committed. */
@Slow
class OwnSqlInBlockTest {
    private static final String WAITING_COMMITS =
            "SELECT pid FROM pg_locks WHERE locktype = 'advisory' AND objid = 4711 AND NOT granted";

    @Actor
    @Durable
    @Queryable
    @Keyed("own_sql_hall")
    @Prefix("OwnSqlHall")
    static final class Hall {
        record Book() {}

        int bookings;

        Hall(int number) {}

        @On
        void book(Book order) {
            bookings++;
        }
    }

    @Test
    void aTransactionWithAnIdWaitsUntilTheEarlierCommitIsInTheTables() throws SQLException {
        var schema = TestSchema.create();
        var seen = new CopyOnWriteArrayList<String>();
        // An actor that starts without a state has a timer, which would also make it wait for its queued commits.
        try (var system = schema.start()) {
            OwnSqlHallRef.of(system, 1).ask(new Hall.Book());
        }
        try (var system = schema.start();
                var gate = schema.connect();
                var statement = gate.createStatement()) {
            var hall = OwnSqlHallRef.of(system, 1);
            Consumer<Transaction> book = tx -> {
                hall.within(tx).ask(new Hall.Book());
                seen.addAll(schema.strings("SELECT state->>'bookings' FROM casty_state"));
            };
            schema.execute("""
                CREATE FUNCTION gate() RETURNS trigger LANGUAGE plpgsql
                    AS 'BEGIN PERFORM pg_advisory_xact_lock(4711); RETURN NEW; END';
                CREATE TRIGGER gate BEFORE INSERT OR UPDATE ON casty_state FOR EACH ROW EXECUTE FUNCTION gate()\
                """);
            statement.execute("SELECT pg_advisory_lock(4711)");
            var first = CompletableFuture.runAsync(
                    () -> system.transaction(hall).once("first").run(book), Thread::startVirtualThread);
            Awaitility.await()
                    .atMost(Duration.ofSeconds(30))
                    .until(() -> !schema.strings(WAITING_COMMITS).isEmpty());
            var second = system.transaction(hall).once("second");

            assertThatThrownBy(() -> second.timeout(Duration.ofMillis(500)).run(book))
                    .isInstanceOf(TransactionAbortedException.class);
            statement.execute("SELECT pg_advisory_unlock(4711)");
            first.join();
            second.run(book);
        }

        assertThat(seen).isEqualTo(List.of("1", "2"));
    }
}
