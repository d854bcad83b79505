package dev.casty.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import dev.casty.ActorSystem;
import dev.casty.AskException;
import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterSystem;
import dev.casty.depth.CountingDataSource;
import dev.casty.depth.Depth;
import dev.casty.depth.Rotating;
import dev.casty.depth.Slow;
import dev.casty.testkit.postgres.PostgresServer;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Nodes without views or an event log, whose connections are bounded. */
@Rotating
@Slow
class BoundedNodesTest {
    private static final int NODES = Depth.isBeforeRelease() ? 20 : 3;
    private static final int WALLETS = 25 * NODES;
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private final List<CountingDataSource> sources = new ArrayList<>();
    private final List<ClusterSystem> nodes = new ArrayList<>();

    @Test
    void nodesWithFourConnectionsEachShareASmallServerAndSurviveItsRestart() {
        TestDatabase.assumeInstalled();
        try (var server = PostgresServer.start("max_connections=" + 5 * NODES)) {
            // Unlike a superuser, this one can't take the reserved connections.
            new Sql(server.url(), "public").run("CREATE ROLE shop LOGIN; CREATE SCHEMA shop AUTHORIZATION shop");
            try {
                for (int i = 0; i < NODES; i++) {
                    start(server.url().replace("user=casty", "user=shop"));
                }
                creditAll(WALLETS, 1);
                server.kill();
                server.startAgain();
                IntStream.range(0, WALLETS).forEach(each -> awaitCredits(each, 1));
                creditAll(WALLETS, 2);
                IntStream.range(0, WALLETS).forEach(each -> awaitCredits(each, 1, 2));

                assertThat(nodes).allSatisfy(each -> assertThat(each.members()).hasSize(NODES));
                assertThat(sources).allSatisfy(each -> assertThat(each.peak()).isBetween(3, 4));
                System.out.println("peak connections by node: "
                        + sources.stream().map(CountingDataSource::peak).toList());
            } finally {
                try (var threads = Executors.newCachedThreadPool()) {
                    nodes.forEach(each -> threads.execute(each::close));
                }
            }
        }
    }

    private void start(String url) {
        var source = new CountingDataSource(url);
        sources.add(source);
        nodes.add(ClusterSystem.start(ClusterConfig.lan()
                .port(0)
                .journal(PostgresJournal.of(source).schema("shop").maxConnections(4))
                .joinTimeout(TIMEOUT)
                .leaveTimeout(Duration.ofSeconds(1))
                .suspicionMultiplier(50)
                .build()));
    }

    private WalletRef wallet(int number) {
        return WalletRef.of(nodes.get(number % nodes.size()), "user" + number);
    }

    /** Credits all wallets at once. A credit may be repeated, because a starved node can lose its lease at any time. */
    private void creditAll(int wallets, int cents) {
        var pending = new ArrayList<>(IntStream.range(0, wallets).boxed().toList());
        await().atMost(TIMEOUT).until(() -> {
            var credited = pending.stream()
                    .map(each -> wallet(each)
                            .askAsync(new Wallet.Credit(cents))
                            .handle((done, failure) -> failure == null ? each : null))
                    .toList();
            credited.stream().map(CompletableFuture::join).forEach(pending::remove);
            return pending.isEmpty();
        });
    }

    private void awaitCredits(int number, Integer... expected) {
        await().atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .ignoreExceptionsInstanceOf(AskException.class)
                .untilAsserted(() ->
                        assertThat(wallet(number).ask(new Wallet.Credits())).containsOnly(expected));
    }

    /** Prints the figures of the reference. */
    @Test
    @EnabledIfSystemProperty(named = "casty.depth", matches = "release")
    void withoutABoundAnIdleNodeReturnsToThreeConnections() {
        var source = new CountingDataSource(TestDatabase.url());
        var journal = PostgresJournal.of(source).schema(TestDatabase.schema());
        try (var node =
                ClusterSystem.start(ClusterConfig.lan().port(0).journal(journal).build())) {
            nodes.add(node);
            creditAll(2_000, 1);

            Eventually.holds(() -> assertThat(source.open()).isEqualTo(3));
            System.out.println("peak connections without a bound: " + source.peak());
        }
    }

    @Test
    void aBoundThatIsTooSmallIsRejectedWithTheMinimum() {
        var journal = TestDatabase.journal();

        assertThatIllegalArgumentException()
                .isThrownBy(() -> journal.maxConnections(2))
                .withMessageContaining("must be from 3");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ClusterSystem.start(ClusterConfig.local()
                        .port(0)
                        .journal(journal.maxConnections(3).readers(8))
                        .build()))
                .withMessageContaining("must be at least 4 for this program, but was 3");
        var smallest = journal.maxConnections(3);
        try (var system = ActorSystem.builder().journal(smallest).build()) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> PostgresOutbox.start(smallest, system))
                    .withMessageContaining("must be at least 4 for this program and its outbox");
        }
    }

    @Test
    void anOutboxRelaysWithinTheBoundAndCanBeReopened() throws SQLException {
        var source = new CountingDataSource(TestDatabase.url());
        var journal = PostgresJournal.of(source).schema(TestDatabase.schema()).maxConnections(4);
        try (var system = ActorSystem.builder().journal(journal).build();
                var connection = DriverManager.getConnection(TestDatabase.url())) {
            PostgresOutbox.open(journal, system).close();
            try (var outbox = PostgresOutbox.start(journal, system)) {
                var wallet = WalletRef.of(system, "ada");
                connection.setAutoCommit(false);
                outbox.deliverTo(connection, wallet).send(new Wallet.Credit(7));
                connection.commit();

                Wallet.awaitCredits(wallet, 7);
                assertThat(source.peak()).isBetween(3, 4);
            }
        }
    }
}
