package dev.casty.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.depth.PgBouncer;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.Purpose;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A session that has switched to the owner of the tables can still terminate the backends of its login user. */
class SetRoleTest {
    private final Sql sql = new Sql();

    @BeforeEach
    void createRoles() {
        sql.run("""
            CREATE ROLE $; CREATE SCHEMA $ AUTHORIZATION $;
            CREATE ROLE $_login LOGIN NOINHERIT PASSWORD 'x' IN ROLE $; ALTER ROLE $_login SET ROLE $
            """);
    }

    @AfterEach
    void dropRoles() {
        sql.run("DROP OWNED BY $; DROP ROLE $_login; DROP ROLE $");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anAbandonedBackendIsTerminatedInAndOutsideATransaction(boolean isInTransaction) throws SQLException {
        abandonAndReconnect(loginUrl(), isInTransaction);
    }

    @Test
    void anAbandonedBackendIsTerminatedBehindAPooler(@TempDir Path directory) throws IOException, SQLException {
        try (var pooler = new PgBouncer(loginUrl(), directory)) {
            abandonAndReconnect(pooler.url(), true);
        }
    }

    @Test
    void aRoleThatMaySignalAllBackendsStillDoes() throws SQLException {
        sql.run("GRANT pg_signal_backend TO $");

        abandonAndReconnect(loginUrl(), true);
    }

    private String loginUrl() {
        return sql.url().replaceFirst("user=[^&]*", "user=" + sql.schema() + "_login") + "&password=x";
    }

    private void abandonAndReconnect(String url, boolean isInTransaction) throws SQLException {
        try (var proxy = new FaultyProxy(url)) {
            var journal = PostgresJournal.at(proxy.url()).schema(sql.schema());
            journal.open().close();
            var connector = journal.connector(Purpose.onPrimary());
            var silent = connector.connect();
            var pid = new AtomicLong();
            DatabaseConnection.Work<Boolean> goSilent = () -> {
                silent.execute("SET idle_in_transaction_session_timeout = 0");
                pid.set(silent.queryLong("SELECT pg_backend_pid()"));
                proxy.silenceAll();
                silent.abandon();
                return true;
            };
            if (isInTransaction) {
                assertThatThrownBy(() -> silent.inTransaction(goSilent)).hasMessageContaining("aborted");
            } else {
                goSilent.run();
            }

            try (var next = connector.connect()) {
                Eventually.holds(() ->
                        assertThat(sql.run("SELECT pid FROM pg_stat_activity")).doesNotContain(pid.toString()));
                assertThat(next.queryStrings("SELECT current_user")).containsExactly(sql.schema());
            }
        }
    }
}
