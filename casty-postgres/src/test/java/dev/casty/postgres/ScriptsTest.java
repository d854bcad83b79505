package dev.casty.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The scripts for the table versions can be repeated, and all ways to the current version lead to the same tables. */
class ScriptsTest {
    private static final String NEW_TABLES = "beforeMigrate__casty_tables.sql";
    private static final String UPGRADE = "afterMigrate__casty_upgrade.sql";

    private static final String CATALOG = """
        SELECT replace(replace(line, '"', ''), '$.', '') FROM pg_class c, LATERAL (
            SELECT concat_ws(' ', relname, (SELECT array_agg(o ORDER BY o) FROM unnest(reloptions) o), pg_get_indexdef(c.oid))
            UNION ALL SELECT concat_ws(' ', relname, conname, pg_get_constraintdef(oid)) FROM pg_constraint WHERE conrelid = c.oid
            UNION ALL SELECT concat_ws(' ', relname, attnum, attname, atttypid, attcollation, attnotnull, attstorage, attidentity,
                (SELECT pg_get_expr(adbin, adrelid) FROM pg_attrdef WHERE adrelid = c.oid AND adnum = attnum))
            FROM pg_attribute WHERE attrelid = c.oid) AS lines (line)
        WHERE relnamespace = '$'::regnamespace
        UNION ALL SELECT version::text FROM $.casty_version ORDER BY 1
        """;

    private final Sql sql = new Sql();

    private static List<String> catalog(Sql sql) {
        return sql.run(CATALOG);
    }

    @Test
    void theScriptForNewTablesCreatesWhatTheUpgradesLeadTo() {
        var upgraded = new Sql();
        upgraded.createTables(1);
        upgraded.run((upgraded.journal().script(1) + upgraded.journal().upgradeScriptTo(4)).repeat(2)
                + "ALTER TABLE $.casty_state ADD actor_key text[]");

        sql.run(sql.journal().script().repeat(2));

        assertThat(catalog(sql)).contains("3", "4").isEqualTo(catalog(upgraded));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void theUpgradeLeadsToTheSameTablesAsTheFileOfEachVersion(int version) {
        var stepwise = new Sql();
        stepwise.createTables(4);
        sql.createTables(version);

        sql.run(sql.journal().script());

        assertThat(catalog(sql)).isEqualTo(catalog(stepwise));
    }

    @Test
    void theFileForNewTablesLeavesExistingOnesAsTheyAre() throws IOException {
        sql.createTables(2);
        var before = catalog(sql);

        sql.run("SET search_path = $;" + file(NEW_TABLES));

        assertThat(catalog(sql)).doesNotContain("3").isEqualTo(before);
    }

    @Test
    void theUpgradeOfTablesFurtherDownTheSearchPathPutsTheNewOneBesideThem() throws IOException {
        var stepwise = new Sql();
        stepwise.createTables(4);
        sql.createTables(2);

        sql.run("CREATE SCHEMA $_first; SET search_path = $_first, $;" + file(UPGRADE) + "CREATE TABLE own ()");

        assertThat(catalog(sql)).isEqualTo(catalog(stepwise));
        assertThat(sql.run("SELECT tablename FROM pg_tables WHERE schemaname = '$_first'"))
                .containsExactly("own");
    }

    private static String file(String name) throws IOException {
        try (var file = requireNonNull(ScriptsTest.class.getResourceAsStream("/db/casty-tables/" + name))) {
            return new String(file.readAllBytes(), UTF_8);
        }
    }

    /** Returns the script as a migration tool runs it: without a schema in its names. */
    private String onSearchPath(String path) {
        return "SET search_path = " + path + ";" + PostgresJournal.at(sql.url()).script();
    }

    private boolean createsTablesInFrontOf(Sql other) {
        sql.run("CREATE SCHEMA IF NOT EXISTS $;" + onSearchPath("$, " + other.schema()));
        return sql.value("SELECT to_regclass('$.casty_actor')") != null;
    }

    @Test
    void theUnusedTablesOfAnotherSchemaAreNotMistakenForThoseOfTheApplication() {
        var other = new Sql();
        other.createTables(2);
        var before = catalog(other);

        assertThat(createsTablesInFrontOf(other)).isTrue();
        assertThat(catalog(sql)).contains("3");
        assertThat(catalog(other)).isEqualTo(before);
    }

    @Test
    void tablesFurtherDownTheSearchPathAreHiddenOnlyIfTheyBelongToAnotherApplication() {
        var other = new Sql();
        other.createTables(2);
        other.run("INSERT INTO $.casty_actor (key, sequence, changed_at) VALUES ('/a', 1, now())");
        assertThat(createsTablesInFrontOf(other)).isFalse();

        other.run("INSERT INTO $.casty_writer (id, name) VALUES (-2, '" + sql.schema() + "')");
        assertThat(createsTablesInFrontOf(other)).isFalse();

        other.run("UPDATE $.casty_writer SET name = '$' WHERE id = -2");
        assertThat(createsTablesInFrontOf(other)).isTrue();
    }

    @Test
    void twoProcessesCanCreateTheTablesAtOnce() throws SQLException {
        runTwiceAtOnce("READ COMMITTED", onSearchPath("$"));
    }

    @Test
    void twoProcessesCanRunFlywaysCallbackAtOnceEvenIfTheyAreSerializable() throws IOException, SQLException {
        runTwiceAtOnce("SERIALIZABLE", "SET search_path = $;" + file(NEW_TABLES));
    }

    @ParameterizedTest
    @ValueSource(strings = {"READ COMMITTED", "SERIALIZABLE"})
    void twoProcessesCanUpgradeTheTablesAtOnce(String isolation) throws IOException, SQLException {
        sql.createTables(2);

        runTwiceAtOnce(isolation, "SET search_path = $;" + file(UPGRADE));
    }

    private void runTwiceAtOnce(String isolation, String script) throws SQLException {
        sql.run("CREATE SCHEMA IF NOT EXISTS $");
        try (var first = sql.hold(script)) {
            var second = CompletableFuture.runAsync(() ->
                    sql.run("SET TRANSACTION ISOLATION LEVEL " + isolation + "; SET application_name = $;" + script));
            Eventually.holds(() -> assertThat(
                            sql.run("SELECT wait_event_type FROM pg_stat_activity WHERE application_name = '$'"))
                    .contains("Lock"));
            first.commit();
            second.join();
        }

        assertThat(catalog(sql)).contains("3");
    }
}
