package dev.casty.postgres;

import static dev.casty.postgres.Ledger.append;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.depth.PgBouncer;
import dev.casty.depth.Slow;
import dev.casty.journal.Entry.Kind;
import dev.casty.journal.JournalException;
import dev.casty.journal.JournalUnavailableException;
import dev.casty.journal.Obstacle;
import dev.casty.journal.OpenJournal;
import dev.casty.postgres.database.DataSources;
import dev.casty.postgres.database.Database;
import dev.casty.postgres.database.Purpose;
import dev.casty.postgres.database.Tables;
import dev.casty.postgres.journal.OpenOptions;
import dev.casty.postgres.journal.PostgresLog;
import dev.casty.postgres.journal.StateTables;
import dev.casty.testkit.postgres.PostgresServer;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.postgresql.ds.PGSimpleDataSource;

/** The checks of every new connection: a primary, the same database, and the privileges. */
@Slow
class ConnectionChecksTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final Sql sql = new Sql();

    /** A data source behind a DNS name, which may lead to another server later. */
    private static final class Route extends PGSimpleDataSource {
        private static final long serialVersionUID = 1;

        volatile String url;

        Route(String url) {
            this.url = url;
        }

        @Override
        public Connection getConnection() throws SQLException {
            return DriverManager.getConnection(url);
        }
    }

    /** A user who has all privileges on the tables, except for the revoked ones. */
    private final class User implements AutoCloseable {
        final String url = sql.url().replaceFirst("user=[^&]*", "user=" + sql.schema()) + "&password=x";

        User(String revoked) {
            sql.run(sql.journal().script() + """
                CREATE ROLE $ LOGIN PASSWORD 'x'; GRANT USAGE ON SCHEMA $ TO $;
                GRANT ALL ON ALL TABLES IN SCHEMA $ TO $; REVOKE %s FROM $
                """.formatted(revoked));
        }

        PostgresJournal journal() {
            return PostgresJournal.at(url).schema(sql.schema());
        }

        @Override
        public void close() {
            sql.run("DROP OWNED BY $; DROP ROLE $");
        }
    }

    private static String obstacleOf(OpenJournal journal) {
        return journal.obstacle().map(Obstacle::text).orElse("none");
    }

    private String otherDatabase() {
        sql.run("CREATE DATABASE $");
        return sql.url().replaceFirst("/[^/?]*\\?", "/" + sql.schema() + "?");
    }

    @ParameterizedTest
    @CsvSource({"DELETE, entry", "UPDATE, actor", "INSERT, state", "UPDATE, fence"})
    void aMissingPrivilegeFailsTheStartWithTheStatementThatGrantsIt(String privilege, String table) {
        try (var user = new User(privilege + " ON $.casty_" + table)) {
            var grant = "GRANT %s ON \"%s\".\"casty_%s\" TO %s"
                    .formatted(privilege, sql.schema(), table, sql.value("SELECT quote_ident('$')"));

            assertThatThrownBy(user.journal()::openShared)
                    .isInstanceOf(JournalException.class)
                    .hasMessageEndingWith(grant);

            sql.run(grant);
            user.journal().openShared().close();
        }
    }

    @Test
    void aSchemaWithoutUsageFailsTheStart() {
        try (var user = new User("USAGE ON SCHEMA $")) {
            assertThatThrownBy(user.journal()::open).hasMessageContaining("GRANT USAGE ON SCHEMA");
        }
    }

    @Test
    void aProgramNeedsNoPrivilegesForFeaturesThatItDoesNotUse() {
        try (var user = new User("ALL ON $.casty_fence, $.casty_state")) {
            sql.run("REVOKE DELETE ON $.casty_actor FROM $; REVOKE INSERT, UPDATE, DELETE ON $.casty_version FROM $");
            var database = new Database(DataSources.of(user.url), new Tables(sql.schema(), "casty_"), Eventually.LIMIT);

            try (var open =
                    PostgresLog.open(database, new OpenOptions(Eventually.LIMIT, false, false, 1, false, false))) {
                append(open, "/a", 1, Kind.CHANGE, "one").join();
                append(open, "/a", 2, Kind.SNAPSHOT, "whole").join();

                assertThat(open.read("/a").sequence()).isEqualTo(2);
            }
        }
    }

    @Test
    void aRefreshChecksItsPrivilegesBeforeItFindsAState() {
        try (var user = new User("DELETE ON $.casty_state")) {
            assertThatThrownBy(user.journal()::refreshStates).hasMessageContaining("GRANT DELETE");
        }
    }

    @Test
    void aRevokedPrivilegeStaysAHealthReasonUntilItIsGrantedAgain() {
        try (var user = new User("TRUNCATE ON $.casty_entry");
                var open = user.journal().timeout(TIMEOUT).open()) {
            append(open, "/a", 1, Kind.CHANGE, "one").join();
            sql.run("REVOKE DELETE ON $.casty_entry FROM $");

            assertThatThrownBy(() -> append(open, "/a", 2, Kind.DELETION, "").join())
                    .hasCauseInstanceOf(JournalUnavailableException.class)
                    .hasMessageContaining("doesn't pass by itself");
            Eventually.holds(() -> assertThat(obstacleOf(open)).contains("GRANT DELETE"));

            sql.run("GRANT DELETE ON $.casty_entry TO $");
            Eventually.holds(() -> assertThat(open.obstacle()).isEmpty());
        }
    }

    @Test
    void aJournalThatCanWriteButNotReadIsUnhealthyAndRecoversWithoutTraffic() {
        var route = new Route(sql.url() + "&ApplicationName=" + sql.schema());
        try (var open =
                PostgresJournal.of(route).schema(sql.schema()).timeout(TIMEOUT).open()) {
            route.url = otherDatabase();
            sql.run("""
                SELECT pg_terminate_backend(pid) FROM pg_stat_activity
                WHERE application_name = '$' AND pid <> (SELECT backend FROM $.casty_writer WHERE id = 0)
                """);

            Eventually.holds(
                    () -> assertThatThrownBy(() -> open.read("/a")).isInstanceOf(JournalUnavailableException.class));
            assertThat(obstacleOf(open)).contains("no connection for reading", "a database without the tables");

            route.url = sql.url();
            Eventually.holds(() -> assertThat(open.obstacle()).isEmpty());
        }
    }

    @Test
    void aNodeRefusesAnotherDatabaseWithIdenticalTablesAndResumesOnItsOwn() {
        var other = new Sql(otherDatabase(), sql.schema());
        other.journal().open().close();
        var writers = other.run("SELECT id FROM $.casty_writer");
        var route = new Route(sql.url() + "&ApplicationName=" + sql.schema());
        var journal = PostgresJournal.of(route).schema(sql.schema()).lease(Duration.ofMillis(250));
        try (var node = journal.openShared()) {
            route.url = other.url();
            sql.run("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE application_name = '$'");

            Eventually.holds(() -> assertThat(obstacleOf(node)).contains("leads to the database " + sql.schema()));
            assertThat(other.run("SELECT id FROM $.casty_writer")).isEqualTo(writers);

            route.url = sql.url();
            Eventually.holds(() -> assertThat(node.obstacle()).isEmpty());
            assertThat(node.generation()).isZero();
        }
    }

    @Test
    void everyTransactionThroughAPoolerChecksTheTablesAgain(@TempDir Path directory) throws IOException, SQLException {
        try (var pooler = new PgBouncer(sql.url(), directory)) {
            var journal = new Sql(pooler.url(), sql.schema()).journal();
            journal.open().close();
            try (var connection = journal.connector(Purpose.onPrimary()).connect()) {
                assertThat(connection.queryLong("SELECT 1")).isOne();

                sql.run("DROP SCHEMA $ CASCADE;" + journal.script());

                assertThatThrownBy(() -> connection.queryLong("SELECT 1")).hasMessageContaining("replaced");
            }
        }
    }

    @Test
    void aStandbyServesOnlyTheToolAndIsRefusedAsACopyOnceItIsPromoted() throws SQLException {
        try (var primary = PostgresServer.start("fsync=off")) {
            var route = new Route(primary.url());
            var journal = PostgresJournal.of(route);
            try (var open = journal.open();
                    var standby = primary.startStandby()) {
                var connector = journal.connector(Purpose.onPrimary());
                route.url = standby.url();

                assertThatThrownBy(connector::connect).hasMessageContaining("leads to a standby");
                assertThatThrownBy(journal::refreshStates).hasMessageContaining("leads to a standby");
                assertThat(StateTables.at(standby.url() + "&targetServerType=any", Map.of())
                                .exist())
                        .isTrue();

                standby.promote();
                append(open, "/a", 1, Kind.CHANGE, "only on the primary").join();
                assertThatThrownBy(connector::connect).hasMessageContaining("lack commits of this process");

                route.url = primary.url();
                connector.connect().close();
            }
        }
    }
}
