package dev.casty.postgres;

import static dev.casty.postgres.Ledger.append;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.journal.Entry.Kind;
import dev.casty.postgres.database.Connector;
import dev.casty.postgres.database.DataSources;
import dev.casty.postgres.database.Database;
import dev.casty.postgres.database.Purpose;
import dev.casty.postgres.database.Tables;
import dev.casty.postgres.journal.request.RequestKey;
import dev.casty.postgres.journal.request.RequestLookup;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the query plans of statements on the journal's connections. */
class PlansTest {
    @ParameterizedTest
    @ValueSource(ints = {5, 2000})
    void aPlanThatWasMadeForTinyTablesStillLooksUpEachKey(int stateBytes) {
        var state = "x".repeat(stateBytes);
        var sql = new Sql();
        try (var open = sql.journal().timeout(Eventually.LIMIT).open()) {
            append(open, "/a", 1, Kind.SNAPSHOT, state).join();
            sql.run("ANALYZE $.casty_actor, $.casty_entry");
            sql.run("""
                CREATE TABLE $.scanned (tuples bigint);
                CREATE FUNCTION $.count_tuples() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN
                    INSERT INTO $.scanned SELECT pg_stat_get_xact_tuples_returned(name::regclass)
                    FROM unnest(ARRAY [''$.casty_actor_pkey'', ''$.casty_entry_pkey'']) AS name;
                    RETURN NULL; END';
                CREATE TRIGGER count_tuples AFTER UPDATE ON $.casty_actor EXECUTE FUNCTION $.count_tuples()
                """);
            for (int i = 2; i < 10; i++) {
                append(open, "/a", i, Kind.SNAPSHOT, state).join();
            }
            sql.run("""
                INSERT INTO $.casty_actor (key, sequence, changed_at) SELECT '/' || n, 1, now() FROM generate_series(1, 1000) n;
                INSERT INTO $.casty_entry SELECT '/' || n, 1, 0, 1, true, 1, '' FROM generate_series(1, 1000) n
                """);

            append(open, "/a", 10, Kind.SNAPSHOT, state).join();

            assertThat(Long.parseLong(sql.value("SELECT max(tuples) FROM $.scanned")))
                    .isBetween(1L, 999L);
        }
    }

    @Test
    void aLookupOfRequestsUsesThePrimaryKeyEvenIfTheTableIsEmpty() throws SQLException {
        var sql = new Sql();
        sql.journal().open().close();
        sql.run("VACUUM ANALYZE $.casty_request");
        var lookup = new RequestLookup(List.of(RequestKey.of("/a", "one"), RequestKey.of("/b", "two")));

        List<String> plan;
        try (var connection = new Database(
                        DataSources.of(sql.url()), new Tables(sql.schema(), "casty_"), Eventually.LIMIT)
                .connect(Purpose.onPrimary(), Connector.Step.NONE)) {
            plan = connection.query(
                    "EXPLAIN " + lookup.sql(),
                    row -> row.getString(1),
                    lookup.parameters().toArray());
        }

        assertThat(plan.getFirst().replace("\"", "")).startsWith("Index Scan using casty_request_pkey");
        assertThat(plan.get(1).replace("\"", "")).contains("Index Cond: (hash = ANY");
    }

    @Test
    void aStatementThatReadsAllOfASmallTableIsNotCompiledToMachineCode() throws SQLException {
        var tables = new Tables(TestDatabase.schema(), "casty_");
        PostgresJournal.at(TestDatabase.url()).schema(tables.schema()).open().close();
        List<String> plan;
        try (var connection = new Database(DataSources.of(TestDatabase.url()), tables, Duration.ofMinutes(1))
                .connect(Purpose.onPrimary(), Connector.Step.NONE)) {
            plan = connection.query("EXPLAIN SELECT name FROM {writer} WHERE seen_at < now()", row -> row.getString(1));
        }
        assertThat(plan).anyMatch(each -> each.contains("Seq Scan")).noneMatch(each -> each.contains("JIT"));
    }
}
