package dev.casty.tests.guarantees.execution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Slow;
import dev.casty.tests.fixtures.TestSchema;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.HashSet;
import org.junit.jupiter.api.Test;

@Slow
class FaultyDatabaseTest {
    private static final String ADMIN_SHUTDOWN = "57P01";

    /** Enough to see both outcomes in all but one of a billion runs. */
    private static final int MAX_COMMITS = 100;

    /**
     * A takeover changes a row for each instance whose start has failed. If each row could interrupt the commit, every
     * failure would make the next one more likely, until no instance could start.
     */
    @Test
    void onlySomeCommitsAreInterruptedEvenIfTheyChangeManyRows() throws SQLException {
        TestSchema.assumeInstalled();
        try (var database = new FaultyDatabase()) {
            execute(database, "CREATE TABLE casty_writer AS SELECT id, 0 AS batch FROM generate_series(-200, -2) id");
            database.interruptCommits();

            var outcomes = new HashSet<Boolean>();
            for (int i = 0; i < MAX_COMMITS && outcomes.size() < 2; i++) {
                outcomes.add(commits(database, "UPDATE casty_writer SET batch = batch + 1"));
            }

            assertThat(outcomes).containsExactlyInAnyOrder(true, false);
        }
    }

    private static boolean commits(FaultyDatabase database, String sql) throws SQLException {
        try {
            execute(database, sql);
            return true;
        } catch (SQLException e) {
            if (!ADMIN_SHUTDOWN.equals(e.getSQLState())) {
                throw e;
            }
            return false;
        }
    }

    private static void execute(FaultyDatabase database, String sql) throws SQLException {
        try (var connection = DriverManager.getConnection(database.url());
                var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
