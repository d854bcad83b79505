package dev.casty.postgres.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.casty.depth.Slow;
import dev.casty.postgres.database.Connector;
import dev.casty.postgres.database.DataSources;
import dev.casty.postgres.database.Database;
import dev.casty.postgres.database.Purpose;
import dev.casty.postgres.database.Tables;
import dev.casty.testkit.postgres.PostgresServer;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

@Slow
class SnapshotWatchTest {
    @Test
    void aSnapshotIsReportedOnceManyCommitsHavePassedItAndUntilItEnds() throws SQLException {
        assumeTrue(PostgresServer.isInstalled(), PostgresServer.MISSING);
        var watch = new SnapshotWatch();
        try (var server = PostgresServer.start();
                var report = DriverManager.getConnection(server.url());
                var statement = report.createStatement();
                var journal = new Database(
                                DataSources.of(server.url()), new Tables("public", "casty_"), Duration.ofMinutes(1))
                        .connect(Purpose.onPrimary(), Connector.Step.NONE)) {
            statement.execute("BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1");
            watch.check(journal);
            assertThat(watch.check(journal)).isFalse();

            journal.execute("DO 'BEGIN FOR i IN 0..%s LOOP PERFORM txid_current(); COMMIT; END LOOP; END'"
                    .formatted(SnapshotWatch.SLOW_AFTER_TRANSACTIONS));
            watch.check(journal);
            assertThat(watch.warning().orElseThrow().text()).contains("old snapshot");

            statement.execute("COMMIT");
            watch.check(journal);
            assertThat(watch.warning()).isEmpty();
        }
    }
}
