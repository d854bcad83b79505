package dev.casty.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.postgres.database.DataSources;
import dev.casty.postgres.database.Database;
import dev.casty.postgres.database.Tables;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the query plans of statements on the journal's connections. */
class PlansTest {
    @Test
    void aStatementThatReadsAllOfASmallTableIsNotCompiledToMachineCode() throws SQLException {
        var tables = new Tables(TestDatabase.schema(), "casty_");
        PostgresJournal.at(TestDatabase.url()).schema(tables.schema()).open().close();
        List<String> plan;
        try (var connection =
                new Database(DataSources.of(TestDatabase.url()), tables, Duration.ofMinutes(1)).connect()) {
            plan = connection.query("EXPLAIN SELECT name FROM {writer} WHERE seen_at < now()", row -> row.getString(1));
        }
        assertThat(plan).anyMatch(each -> each.contains("Seq Scan")).noneMatch(each -> each.contains("JIT"));
    }
}
