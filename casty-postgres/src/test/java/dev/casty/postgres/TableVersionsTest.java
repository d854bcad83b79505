package dev.casty.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorSystem;
import dev.casty.journal.Entry.Kind;
import dev.casty.journal.JournalException;
import dev.casty.journal.OpenJournal;
import dev.casty.postgres.database.DataSources;
import dev.casty.postgres.database.Database;
import dev.casty.postgres.database.Tables;
import dev.casty.postgres.journal.OpenOptions;
import dev.casty.postgres.journal.PostgresLog;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/**
 * Tests releases that share tables during a rolling upgrade or a rollback. This module has {@code @Queryable} actors,
 * so some tests open the journal directly, as a program without them would.
 */
class TableVersionsTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final String schema = TestDatabase.schema();
    private final PostgresJournal journal =
            PostgresJournal.at(TestDatabase.url()).schema(schema);

    /** Opens the journal as a program without {@code @Queryable} actors does. */
    private OpenJournal openWithoutStates() {
        return PostgresLog.open(
                new Database(DataSources.of(TestDatabase.url()), new Tables(schema, "casty_"), TIMEOUT),
                new OpenOptions(TIMEOUT, false, true, 1, false, false));
    }

    /** Returns the first value of a statement's result; {@code $} stands for the schema. */
    private String sql(String statement) {
        try (var connection = DriverManager.getConnection(TestDatabase.url());
                var question = connection.createStatement()) {
            if (!question.execute(statement.replace("$", schema))) {
                return "";
            }
            try (var found = question.getResultSet()) {
                return found.next() ? found.getString(1) : "";
            }
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    private String versions() {
        return sql("SELECT string_agg(version::text, ' ' ORDER BY version) FROM $.casty_version");
    }

    private void fillCart() {
        try (var system = ActorSystem.builder().journal(journal).build()) {
            CartRef cart = system.actor("cart", CartRef.spec());
            cart.ask(new Cart.Add("tea", 1));
        }
    }

    @Test
    void theTableOfStatesIsNotCreatedUntilAProgramNeedsIt() {
        try (var open = openWithoutStates()) {
            Ledger.append(open, "/a", 1, Kind.CHANGE, "one").join();
            Ledger.append(open, "/a", 2, Kind.DELETION, "").join();
            Ledger.append(open, "/b", 1, Kind.CHANGE, "one").join();
        }
        assertThat(versions()).isEqualTo("1 3 4");
        fillCart();
        assertThat(versions()).isEqualTo("1 2 3 4");
        assertThat(sql("SELECT state->'items'->>'tea' FROM $.casty_state")).isEqualTo("1");
    }

    @Test
    void aProgramWithoutQueryableActorsStillRemovesTheRowsOfDeletedActors() {
        try (var open = openWithoutStates()) {
            Ledger.append(open, "/a", 1, Kind.CHANGE, "one").join();
        }
        fillCart();
        try (var open = openWithoutStates()) {
            Ledger.append(open, "/cart", open.read("/cart").sequence() + 1, Kind.DELETION, "")
                    .join();
        }
        assertThat(sql("SELECT count(*) FROM $.casty_state")).isEqualTo("0");
    }

    @Test
    void additiveChangesOfALaterVersionAreTolerated() {
        fillCart();
        sql("ALTER TABLE $.casty_actor ADD COLUMN more text; ALTER TABLE $.casty_entry ADD COLUMN more integer"
                + " DEFAULT 1; CREATE TABLE $.casty_more (key text REFERENCES $.casty_actor); INSERT INTO"
                + " $.casty_version (version) VALUES (1001)");
        fillCart();
        assertThat(sql("SELECT state->'items'->>'tea' FROM $.casty_state")).isEqualTo("2");
    }

    @Test
    void incompatibleTablesOfALaterVersionAreRejected() {
        fillCart();
        sql("INSERT INTO $.casty_version (version) VALUES (5)");
        assertThatThrownBy(journal::open)
                .isInstanceOf(JournalException.class)
                .hasMessageContaining("have version 5, but this release of Casty supports only versions up to 4");
    }
}
