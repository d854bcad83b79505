package dev.casty.postgres;

import static dev.casty.postgres.Ledger.append;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.depth.Slow;
import dev.casty.journal.Entry.Kind;
import dev.casty.journal.JournalException;
import dev.casty.postgres.database.DataSources;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;

/** Opening a journal: migrations, privileges, the search path and connections. */
class StartupTest {
    private final Sql sql = new Sql();

    private PostgresJournal withSearchPath(String path) {
        return PostgresJournal.at(sql.url() + "&currentSchema=" + path.replace("$", sql.schema()));
    }

    private static void write(PostgresJournal journal) {
        try (var open = journal.open()) {
            append(open, "/a", 1, Kind.CHANGE, "one").join();
        }
    }

    @Test
    void nodesCanStartTogetherOnAnEmptyDatabase() {
        try (var threads = Executors.newCachedThreadPool()) {
            var starts = Stream.generate(() -> CompletableFuture.runAsync(
                            () -> sql.journal().openShared().close(), threads))
                    .limit(3)
                    .toList();

            assertThat(starts).allSatisfy(each -> assertThat(each).succeedsWithin(Eventually.LIMIT));
        }
    }

    @Test
    void aUserWhoOwnsOnlyTheSchemaCanCreateTheTables() {
        sql.run("CREATE ROLE $ LOGIN PASSWORD 'x'; CREATE SCHEMA $ AUTHORIZATION $");
        try {
            var url = sql.url().replaceFirst("user=[^&]*", "user=" + sql.schema()) + "&password=x";
            write(PostgresJournal.at(url).schema(sql.schema()));

            assertThat(sql.run("SELECT key FROM $.casty_actor")).containsExactly("/a");
        } finally {
            sql.run("DROP OWNED BY $; DROP ROLE $");
        }
    }

    @Test
    void withoutAutomaticMigrationTheShippedFilesCreateTheTables() throws IOException {
        var journal = sql.journal().migrate(false);
        assertThatThrownBy(journal::open)
                .isInstanceOf(JournalException.class)
                .hasMessageContaining("don't exist")
                .hasMessageContaining("Automatic migration is turned off");

        sql.run("CREATE SCHEMA $");
        for (var file :
                List.of("V0.1__casty_actors.sql", "V0.2__casty_states.sql", "afterMigrate__casty_upgrade.sql")) {
            try (var script = PostgresJournal.class.getResourceAsStream("/db/casty-postgres/" + file)) {
                sql.run("SET search_path = $;" + new String(script.readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        write(journal);

        assertThat(sql.run("SELECT version FROM $.casty_version")).containsExactlyInAnyOrder("1", "2", "3", "4");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Slow
    void aMigrationThatWaitsForALockDoesNotBlockWriters(boolean lacksOnlyStates) throws SQLException {
        sql.createTables(1);
        if (lacksOnlyStates) {
            sql.journal().upgradeTables();
        }

        CompletableFuture<Void> start;
        try (var vacuum = sql.hold("LOCK TABLE $.casty_actor IN SHARE UPDATE EXCLUSIVE MODE")) {
            start = CompletableFuture.runAsync(() -> sql.journal().open().close());
            Eventually.holds(() -> assertThat(sql.run(
                            "SELECT pid FROM pg_locks WHERE NOT granted AND relation = '$.casty_actor'::regclass"))
                    .isNotEmpty());

            sql.run("BEGIN; LOCK TABLE $.casty_actor IN ROW EXCLUSIVE MODE NOWAIT; COMMIT");
            vacuum.rollback();
        }
        start.join();
        assertThat(sql.run("SELECT version FROM $.casty_version")).containsExactlyInAnyOrder("1", "2", "3", "4");
    }

    @Test
    void theTablesOfAnotherApplicationFurtherDownTheSearchPathAreRefused() {
        sql.run("CREATE SCHEMA $; CREATE SCHEMA $_billing");
        write(withSearchPath("$"));

        var billing = withSearchPath("$_billing,$");
        assertThatThrownBy(billing::open).hasMessageContaining("Set schema(\"" + sql.schema() + "_billing\")");
        write(billing.schema(sql.schema() + "_billing"));
    }

    @Test
    @Slow
    void anInstallationThatReliesOnTheWholeSearchPathKeepsItsTables() {
        sql.run(sql.journal().script() + "; CREATE SCHEMA $_first");
        var journal = withSearchPath("$_first,$");
        write(journal);

        try (var again = journal.open()) {
            assertThat(again.keys()).containsExactly("/a");
        }
        assertThat(sql.run("SELECT key FROM $.casty_actor")).containsExactly("/a");
    }

    @Test
    @Slow
    void aSchemaOfTheSearchPathMayHaveAnyName() {
        sql.run("CREATE SCHEMA \"$-it's%\"");
        write(withSearchPath("%22$-it's%25%22"));

        assertThat(sql.run("SELECT key FROM \"$-it's%\".casty_actor")).containsExactly("/a");
    }

    @Test
    void anOpenJournalNeedsNoFurtherConnections() {
        var isExhausted = new AtomicBoolean();
        var pool = new PGSimpleDataSource() {
            private static final long serialVersionUID = 1;

            @Override
            public Connection getConnection() throws SQLException {
                if (isExhausted.get()) {
                    throw new SQLException("the pool is exhausted");
                }
                return super.getConnection();
            }
        };
        pool.setURL(sql.url());

        try (var node = PostgresJournal.of(pool).schema(sql.schema()).openShared()) {
            isExhausted.set(true);

            append(node, "register", 1, Kind.CHANGE, "x").join();
            assertThat(node.read("/a").entries()).isEmpty();
        }
    }

    @Test
    void aSilentHostLeavesTimeToTryTheNext() {
        var source = DataSources.of("jdbc:postgresql://a.example.com,b.example.com/shop");

        assertThat(2 * source.getConnectTimeout()).isLessThan(source.getLoginTimeout());
        assertThat(DataSources.of("jdbc:postgresql://a.example.com,b.example.com/shop?connectTimeout=7")
                        .getConnectTimeout())
                .isEqualTo(7);
    }

    @Test
    @Slow
    void aNodeStartsAlthoughTheIdentitySequenceIsBehind() {
        sql.run(sql.journal().script() + "; INSERT INTO $.casty_writer (id) VALUES (1), (2)");

        try (var node = sql.journal().openShared()) {
            assertThat(node.obstacle()).isEmpty();
        }
    }
}
