package dev.casty.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.postgres.database.Database;
import dev.casty.postgres.database.Sources;
import dev.casty.postgres.database.Tables;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;

/** What the server makes of statements on the journal's connections. */
class PlansTest {
    @Test
    void aStatementThatReadsAllOfASmallTableIsNotCompiledToMachineCode() throws SQLException {
        var tables = new Tables(TestDatabase.schema(), "casty_");
        PostgresJournal.at(TestDatabase.url()).schema(tables.schema()).open().close();
        var link = new Database(Sources.of(TestDatabase.url()), tables, Duration.ofMinutes(1)).connect();
        var plan = new ArrayList<String>();
        try (var rows = link.prepare("EXPLAIN SELECT name FROM {writer} WHERE seen_at < now()")
                .executeQuery()) {
            while (rows.next()) {
                plan.add(rows.getString(1));
            }
        } finally {
            link.close();
        }
        assertThat(plan).anyMatch(each -> each.contains("Seq Scan")).noneMatch(each -> each.contains("JIT"));
    }
}
