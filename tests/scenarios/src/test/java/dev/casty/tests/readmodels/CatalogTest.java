package dev.casty.tests.readmodels;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.casty.ActorSystem;
import dev.casty.Health;
import dev.casty.depth.Slow;
import dev.casty.postgres.PostgresJournal;
import dev.casty.postgres.PostgresOutbox;
import dev.casty.query.ViewNotReadyException;
import dev.casty.tests.fixtures.TestSchema;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The tables, indexes and SQL views follow the program, while reports, backups and administrators use the database. */
@Slow
@SuppressWarnings("try") // a lock or a system is only held
class CatalogTest {
    private static final String DEBTOR = """
        @Actor @Durable @Keyed("debtor") @Emits(Debtor.Charged.class) @EventLog
        final class Debtor {
            record Charge(int cents) {}
            record Charged(int cents) {}
            int owed;
            Debtor(int number) {}
            @On int charge(Charge charge, DebtorContext ctx) { ctx.emit(new Charged(charge.cents())); return owed += charge.cents(); }
            %s
        }
        """;

    private static final String COMMANDS = """
        case "charge" -> DebtorRef.of(system, Integer.parseInt(words[1])).ask(new Debtor.Charge(100));
        case "sum" -> DebtorRef.view(system).orderByOwed().stream().mapToLong(each -> each.row().owed()).sum();
        """;

    private static final String SUM = "SELECT sum(owed) FROM casty_view_debtor";
    private static final String VALID_INDEXES =
            "SELECT pg_get_indexdef(indexrelid) FROM pg_index JOIN pg_class c ON c.oid"
                    + " = indrelid WHERE indisvalid AND relnamespace = current_schema::regnamespace ORDER BY 1";
    private static final String BUILD_PHASES =
            "SELECT phase FROM pg_stat_progress_create_index WHERE relid = 'casty_rows_debtor'::regclass";
    private static final String COUNT_WAITERS =
            "SELECT count(*) FROM pg_locks WHERE relation = 'casty_rows_debtor'::regclass AND NOT granted";
    private static final String WAITING_TO_COMMIT = "SELECT pid FROM pg_stat_activity JOIN pg_locks USING (pid) WHERE"
            + " wait_event = 'PgSleep' AND relation = 'casty_rows_debtor'::regclass";

    private static Application narrow;
    private static Application wide;

    private final TestSchema schema = TestSchema.create();

    @BeforeAll
    static void compile(@TempDir Path folder) throws IOException {
        TestSchema.assumeInstalled();
        narrow = Application.compile(folder, DEBTOR.formatted("""
            record Row(@Indexed int owed, String note, boolean isLate) {}
            @View Row row() { return new Row(owed, "due", true); }
            """), COMMANDS);
        wide = Application.compile(folder, DEBTOR.formatted("""
            record Row(@Indexed long owed, @Indexed Instant since) {}
            @View Row row() { return new Row(owed, Instant.EPOCH); }
            """), COMMANDS);
    }

    private static ConditionFactory eventually() {
        return await().pollInterval(Duration.ofMillis(10))
                .atMost(Duration.ofMinutes(1))
                .ignoreExceptionsInstanceOf(ViewNotReadyException.class);
    }

    /** Starts a release, charges a debtor, and waits until the view is complete. */
    private ActorSystem deploy(Application release, int debtor, int expectedSum) {
        var system = release.as(schema::start);
        release.run(system, "charge " + debtor);
        awaitSum(release, system, expectedSum);
        return system;
    }

    private static void awaitSum(Application release, ActorSystem system, int expected) {
        assertThat(eventually().until(() -> release.run(system, "sum"), _ -> true))
                .isEqualTo(String.valueOf(expected));
    }

    private String script(Application release) {
        return release.as(() -> schema.journal().readModelScript());
    }

    private Connection hold(String sql) throws SQLException {
        var connection = schema.connect();
        connection.setAutoCommit(false);
        connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
        try (var statement = connection.createStatement()) {
            statement.execute(sql);
        }
        return connection;
    }

    private static String warnings(ActorSystem system) {
        return system.health().reasons().stream()
                .map(Health.Reason::text)
                .toList()
                .toString();
    }

    @Test
    void scriptsWithNothingToChangeTakeNoLock() throws SQLException {
        var journal = schema.journal();
        var all = journal.script() + journal.upgradeScript() + script(narrow) + PostgresOutbox.script(journal);
        schema.execute(all);

        try (var _ = hold("LOCK casty_actor, casty_entry, casty_state, casty_event, casty_view_debtor, casty_outbox")) {
            assertThat(schema.strings("SET lock_timeout = 1;" + all)).isEmpty();
        }
    }

    @Test
    void aScriptGivesUpBehindAReportWithoutEffect() throws SQLException {
        deploy(narrow, 1, 100).close();

        try (var _ = hold(SUM)) {
            assertThatThrownBy(() -> schema.execute(script(wide))).hasMessageContaining("lock timeout");
        }

        assertThat(schema.strings("SELECT note FROM casty_view_debtor")).containsExactly("due");
    }

    @Test
    void aScriptLeavesAnIndexToTheNodeThatIsBuildingIt() throws SQLException {
        var indexes = dropTheViewsIndex();

        // A concurrent build ends only after all older snapshots.
        try (var report = hold("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ; SELECT 1");
                var _ = narrow.as(schema::start);
                var connection = schema.connect();
                var statement = connection.createStatement()) {
            eventually().until(() -> schema.strings(BUILD_PHASES).equals(List.of("waiting for old snapshots")));

            statement.execute(script(narrow));

            assertThat(String.valueOf(statement.getWarnings()))
                    .contains("Another session is building an index", "CREATE INDEX CONCURRENTLY");
            report.commit();
            awaitIndexes(indexes);
        }
    }

    @Test
    void aScriptSurvivesADeadlockWithABuildThatBeginsWhileItWaits() throws SQLException {
        var indexes = dropTheViewsIndex();

        try (var vacuum = hold("LOCK casty_rows_debtor IN SHARE UPDATE EXCLUSIVE MODE");
                var _ = narrow.as(schema::start)) {
            eventually().until(() -> schema.strings(COUNT_WAITERS).equals(List.of("1")));
            var released = CompletableFuture.runAsync(() -> commitWhenTwoWait(vacuum));
            eventually().until(() -> !schema.strings(WAITING_TO_COMMIT).isEmpty());

            schema.execute(script(narrow));

            released.join();
            awaitIndexes(indexes);
        }
    }

    @Test
    void aScriptWaitsForAPlainBuildAndThenCreatesItsIndex() {
        var indexes = dropTheViewsIndex();
        schema.execute("""
            CREATE FUNCTION after_a_waiter(key text) RETURNS text IMMUTABLE LANGUAGE plpgsql SET search_path FROM CURRENT
            AS $$ BEGIN WHILE (%s) = 0 LOOP PERFORM pg_sleep(0.01); END LOOP; RETURN key; END $$
            """.formatted(COUNT_WAITERS));
        var build = CompletableFuture.runAsync(() -> schema.execute(
                "SET statement_timeout = '1min'; CREATE INDEX ON casty_rows_debtor (after_a_waiter(key))"));
        eventually().until(() -> !schema.strings(BUILD_PHASES).isEmpty());

        schema.execute(script(narrow));

        assertThat(schema.strings(VALID_INDEXES)).containsAll(indexes);
        build.join();
    }

    /** Returns the valid indexes before the drop. */
    private List<String> dropTheViewsIndex() {
        deploy(narrow, 1, 100).close();
        var indexes = schema.strings(VALID_INDEXES);
        schema.strings("SELECT indexrelid::regclass FROM pg_index WHERE NOT indisprimary AND indrelid ="
                        + " 'casty_rows_debtor'::regclass")
                .forEach(index -> schema.execute("DROP INDEX " + index));
        return indexes;
    }

    /** Waits in the server, so that a pause of this JVM can't exceed the script's lock timeout. */
    private static void commitWhenTwoWait(Connection holder) {
        try (var statement = holder.createStatement()) {
            statement.execute("""
                SET statement_timeout = '1min';
                DO $$ BEGIN WHILE (%s) < 2 LOOP PERFORM pg_sleep(0.01); END LOOP; END $$;
                COMMIT
                """.formatted(COUNT_WAITERS));
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private void awaitIndexes(List<String> expected) {
        eventually()
                .untilAsserted(() -> assertThat(schema.strings(VALID_INDEXES)).isEqualTo(expected));
    }

    @Test
    void aScriptNamesTheColumnsThatAreEmptyUntilTheDeployment() throws SQLException {
        deploy(narrow, 1, 100).close();

        try (var connection = schema.connect();
                var statement = connection.createStatement()) {
            statement.execute(script(wide));

            assertThat(String.valueOf(statement.getWarnings()))
                    .contains("casty_view_debtor", "are null", "owed, since");
        }
    }

    @Test
    void theSqlViewFollowsARollbackAndKeepsItsGrantsAndOptions() {
        var role = "reports_" + schema.name();
        var properties = "SELECT concat(relacl, reloptions, obj_description(oid, 'pg_class'), (SELECT attacl FROM"
                + " pg_attribute WHERE attrelid = c.oid AND attname = 'owed')) FROM pg_class c WHERE oid ="
                + " 'casty_view_debtor'::regclass";
        deploy(narrow, 1, 100).close();
        schema.execute("""
            CREATE ROLE %1$s; GRANT SELECT ON casty_view_debtor TO %1$s WITH GRANT OPTION;
            GRANT SELECT (owed, note) ON casty_view_debtor TO PUBLIC;
            ALTER VIEW casty_view_debtor SET (security_barrier = true); COMMENT ON VIEW casty_view_debtor IS 'it''s ours';
            ALTER DEFAULT PRIVILEGES IN SCHEMA %2$s GRANT SELECT ON TABLES TO PUBLIC
            """.formatted(role, schema.name()));
        var before = schema.strings(properties);

        deploy(wide, 2, 200).close();
        deploy(narrow, 3, 300).close();

        assertThat(schema.strings(SUM)).containsExactly("300");
        assertThat(schema.strings("SELECT v FROM casty_view_debtor v ORDER BY 1 LIMIT 1"))
                .containsExactly("(debtor-1,100,due,t)");
        assertThat(schema.strings(properties)).isEqualTo(before);
    }

    @Test
    void aDependentViewGetsRightValuesOrAnError() {
        deploy(narrow, 1, 100).close();
        schema.execute(
                "CREATE VIEW receivables AS " + SUM + "; CREATE VIEW notes AS SELECT note FROM casty_view_debtor");

        try (var system = deploy(wide, 2, 200)) {
            // To build an index, the script would need a lock that it gives up on while the backfill writes.
            eventually()
                    .untilAsserted(
                            () -> assertThat(schema.strings(VALID_INDEXES).toString())
                                    .contains("owed_int8", "since_timestamptz"));
            schema.execute(script(wide));
            assertThat(schema.strings("TABLE receivables")).containsExactly("200");
            assertThat(schema.strings(
                            "SELECT DISTINCT concat(owed_int8, is_late, since = 'epoch') FROM casty_view_debtor"))
                    .containsExactly("100t");
            assertThatThrownBy(() -> schema.strings("TABLE notes")).hasMessageContaining("note was removed");
            assertThat(warnings(system)).contains("casty_view_debtor", "notes", "receivables");
        }
        deploy(narrow, 3, 300).close();

        assertThat(schema.strings("SELECT DISTINCT concat(sum, note) FROM receivables, notes"))
                .containsExactly("300due");
    }

    @Test
    void aReleaseStartsDuringABackupAndAddsItsColumnsAfterward() throws SQLException {
        deploy(narrow, 1, 100).close();
        try (var backup = hold("LOCK casty_actor, casty_rows_debtor IN ACCESS SHARE MODE");
                var system = wide.as(schema::start)) {
            assertThat(List.of(wide.run(system, "charge 1"), wide.run(system, "charge 2")))
                    .containsExactly("200", "100");
            eventually()
                    .untilAsserted(() -> assertThat(warnings(system)).contains("view debtor", "a long transaction"));
            assertThatThrownBy(() -> wide.run(system, "sum")).isInstanceOf(ViewNotReadyException.class);
            assertThat(system.health().ready()).isTrue();

            backup.commit();

            awaitSum(wide, system, 300);
            eventually().untilAsserted(() -> assertThat(warnings(system)).isEqualTo("[]"));
            assertThat(schema.strings(SUM)).containsExactly("300");
        }
    }

    @Test
    void aWriterThatHasNotNoticedTheNewColumnsYetFillsThem() throws SQLException {
        deploy(narrow, 1, 100).close();
        try (var backup = hold("LOCK casty_rows_debtor IN ACCESS SHARE MODE");
                var system = wide.as(schema::start);
                var statement = backup.createStatement()) {
            wide.run(system, "charge 1");
            statement.execute("ALTER TABLE casty_rows_debtor ADD owed_int8 int8, ADD since_timestamptz timestamptz");
            backup.commit();
            wide.run(system, "charge 1");

            assertThat(schema.strings("SELECT concat(owed_int8, since_timestamptz = 'epoch') FROM casty_rows_debtor"))
                    .containsExactly("300t");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DROP TABLE casty_rows_debtor CASCADE",
                "TRUNCATE casty_rows_debtor",
                "ALTER TABLE casty_rows_debtor DROP owed_int4 CASCADE",
                "ALTER TABLE casty_rows_debtor DROP CONSTRAINT casty_rows_debtor_key_fkey;"
                        + " INSERT INTO casty_rows_debtor VALUES ('/debtor-9', now(), 0, true, 900)",
                "DROP VIEW casty_view_debtor; DROP TABLE casty_view; DROP INDEX casty_actor_wake_at,"
                        + " casty_event_emitter",
                "UPDATE pg_index SET indisvalid = false WHERE NOT indisprimary AND indrelid IN"
                        + " ('casty_rows_debtor'::regclass, 'casty_actor'::regclass)"
            })
    void damageIsRepairedAtStartup(String damage) {
        deploy(narrow, 1, 100).close();
        var indexes = schema.strings(VALID_INDEXES);
        // A routine backfill covers only the recent changes.
        schema.execute("UPDATE casty_actor SET changed_at = 'epoch'; UPDATE casty_rows_debtor SET changed_at = 'epoch';"
                + damage);

        try (var _ = deploy(narrow, 2, 200)) {
            assertThat(schema.strings(SUM)).containsExactly("200");
            awaitIndexes(indexes);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"DROP TABLE casty_rows_debtor CASCADE", "ALTER TABLE casty_rows_debtor DROP owed_int4 CASCADE"})
    void damageThatStopsTheWriterIsRepairedWithoutARestart(String damage) {
        try (var system = deploy(narrow, 1, 100)) {
            schema.execute(damage);

            assertThat(narrow.run(system, "charge 2")).isEqualTo("100");

            awaitSum(narrow, system, 200);
        }
    }

    @Test
    void withoutMigrationDamageIsReportedUntilTheScriptHasRun() {
        deploy(narrow, 1, 100).close();
        schema.execute("DROP VIEW casty_view_debtor; DROP INDEX casty_event_emitter");
        PostgresJournal manual = schema.journal().migrate(false);

        try (var system = narrow.as(() -> ActorSystem.builder().journal(manual).build())) {
            assertThat(warnings(system))
                    .contains(
                            "casty_view_debtor",
                            "readModelScript()",
                            "CREATE INDEX CONCURRENTLY",
                            "casty_event_emitter");

            schema.execute(script(narrow));

            eventually().untilAsserted(() -> assertThat(warnings(system)).isEqualTo("[]"));
        }
    }
}
