package dev.casty.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.casty.ActorSystem;
import dev.casty.depth.Depth;
import dev.casty.depth.Jvm;
import dev.casty.depth.Rotating;
import dev.casty.depth.Slow;
import dev.casty.testkit.postgres.PostgresServer;
import java.io.IOException;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** Tests that queryable states match the journal after a server or process is killed during a commit. */
@Rotating
@Slow
class StatesAgreeTest {
    private static final int ROUNDS = Depth.of(1, 3, 50);

    private final Map<String, Integer> acknowledged = new ConcurrentHashMap<>();

    private void acknowledge(String cart, int pieces) {
        acknowledged.merge(cart, pieces, Math::max);
    }

    private int sum() {
        return acknowledged.values().stream().mapToInt(each -> each).sum();
    }

    private void awaitProgress() {
        int before = sum();
        await().atMost(Duration.ofMinutes(1)).until(() -> sum() >= before + 300);
    }

    private void check(PostgresJournal journal, String url, String table) throws SQLException {
        assertThat(journal.refreshStates())
                .as("rows that are not what the journal has")
                .isZero();
        try (var connection = DriverManager.getConnection(url);
                var question = connection.createStatement();
                var found = question.executeQuery("SELECT key, (state->'items'->>'tea')::int FROM " + table)) {
            while (found.next()) {
                var pieces = acknowledged.remove(found.getString(1));
                assertThat(found.getInt(2)).isGreaterThanOrEqualTo(pieces == null ? 1 : pieces);
            }
        }
        assertThat(acknowledged).as("carts without a row").isEmpty();
    }

    @Test
    void statesMatchTheJournalAfterTheServerIsKilled() throws SQLException {
        TestDatabase.assumeInstalled();
        try (var server = PostgresServer.start()) {
            var journal = PostgresJournal.at(server.url());
            var isOver = new AtomicBoolean();
            try (var system = ActorSystem.builder()
                    .askTimeout(Duration.ofMinutes(1))
                    .journal(journal)
                    .build()) {
                var shoppers = Shoppers.start(system, this::acknowledge, isOver::get);
                for (int round = 0; round < ROUNDS; round++) {
                    awaitProgress();
                    server.kill();
                    server.startAgain();
                }
                awaitProgress();
                isOver.set(true);
                Ledgers.join(shoppers);
            }
            check(journal, server.url(), "casty_state");
        }
    }

    @Test
    void statesMatchTheJournalAfterTheProcessIsKilled() throws IOException, SQLException {
        var schema = TestDatabase.schema();
        for (int round = 0; round < ROUNDS; round++) {
            var builder = Jvm.of(Shoppers.class, "-Xmx128m").command(TestDatabase.url(), schema);
            var process = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
            try (var lines = process.inputReader()) {
                int end = sum() + 300;
                for (var line = lines.readLine(); line != null; line = lines.readLine()) {
                    note(line);
                    if (sum() >= end) {
                        process.toHandle().destroyForcibly();
                    }
                }
            }
        }
        check(PostgresJournal.at(TestDatabase.url()).schema(schema), TestDatabase.url(), schema + ".casty_state");
    }

    /** The output also contains log lines, and the last line of a killed process may be cut off. */
    private void note(String line) {
        if (line.matches("/cart-\\d \\d+")) {
            var parts = line.split(" ");
            acknowledge(parts[0], Integer.parseInt(parts[1]));
        }
    }
}
