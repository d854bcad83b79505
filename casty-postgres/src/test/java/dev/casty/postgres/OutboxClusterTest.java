package dev.casty.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.casty.ActorSystem;
import dev.casty.AskException;
import dev.casty.cluster.DevelopmentCluster;
import dev.casty.depth.PgBouncer;
import dev.casty.testkit.postgres.PostgresServer;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Two nodes relay one table through PgBouncer in transaction mode, and the database is killed meanwhile. */
@EnabledIfSystemProperty(named = "casty.depth", matches = "release|\\d+")
class OutboxClusterTest {
    private static final int MESSAGES_PER_ROUND = 1_000;
    private static final int WALLETS = 10;

    @Test
    void everyCommittedMessageTakesEffectOnceAndInOrder(@TempDir Path directory) throws Exception {
        TestDatabase.assumeInstalled();
        try (var server = PostgresServer.start();
                var pooler = new PgBouncer(server.url(), directory)) {
            var journal = PostgresJournal.at(pooler.url());
            try (var cluster = DevelopmentCluster.startWithSharedJournal(
                            2,
                            journal,
                            config -> config.lease(Duration.ofSeconds(10)).suspicionMultiplier(50));
                    var first = PostgresOutbox.start(journal, cluster.node(0));
                    var second = PostgresOutbox.start(journal, cluster.node(1))) {
                enqueue(first, cluster.node(0), pooler.url() + "&prepareThreshold=0", 0);
                awaitCredits(cluster.node(1), 1);
                enqueue(second, cluster.node(1), server.url(), 1);
                server.kill();
                server.startAgain();
                enqueue(first, cluster.node(0), server.url(), 2);

                awaitCredits(cluster.node(1), 3);
            }
        }
    }

    private static void enqueue(PostgresOutbox outbox, ActorSystem node, String url, int round) throws SQLException {
        try (var connection = DriverManager.getConnection(url)) {
            connection.setAutoCommit(false);
            for (int cents = round * MESSAGES_PER_ROUND; cents < (round + 1) * MESSAGES_PER_ROUND; cents++) {
                outbox.deliverTo(connection, WalletRef.of(node, "user" + cents % WALLETS))
                        .send(new Wallet.Credit(cents));
                if (commits(cents)) {
                    connection.commit();
                    outbox.wake();
                } else {
                    connection.rollback();
                }
            }
        }
    }

    private static boolean commits(int cents) {
        return cents % 7 != 0;
    }

    private static void awaitCredits(ActorSystem node, int rounds) {
        IntStream.range(0, rounds * MESSAGES_PER_ROUND)
                .filter(OutboxClusterTest::commits)
                .boxed()
                .collect(Collectors.groupingBy(cents -> WalletRef.of(node, "user" + cents % WALLETS)))
                .forEach((wallet, expected) -> await().atMost(Duration.ofMinutes(3))
                        .ignoreExceptionsInstanceOf(AskException.class)
                        .untilAsserted(() ->
                                assertThat(wallet.ask(new Wallet.Credits())).isEqualTo(expected)));
    }
}
