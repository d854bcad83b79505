package dev.casty.tests.readmodels;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterSystem;
import dev.casty.depth.CountingDataSource;
import dev.casty.depth.Slow;
import dev.casty.postgres.PostgresJournal;
import dev.casty.testkit.postgres.PostgresServer;
import dev.casty.tests.fixtures.TestSchema;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** The connections of a cluster node with views, an event log and projections. */
@Slow
class ConnectionBoundTest {
    private static final int MINIMUM = 6;
    private static final int IDLE = 5;
    private static final int UNBOUNDED_MAXIMUM = 22;
    private static final int TILLS = 20;
    private static final String PROJECTION = "sales.sql";
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** Has timeouts that no step of a test reaches, so that they can't resolve a deadlock. */
    private static ClusterSystem start(PostgresJournal journal) {
        return ClusterSystem.start(ClusterConfig.lan()
                .port(0)
                .journal(journal.timeout(TIMEOUT.multipliedBy(2)))
                .askTimeout(TIMEOUT)
                .joinTimeout(TIMEOUT)
                .build());
    }

    private static PostgresJournal journal(CountingDataSource source, TestSchema schema) {
        return PostgresJournal.of(source).schema(schema.name());
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(TIMEOUT).pollDelay(Duration.ZERO).ignoreExceptions().untilAsserted(assertion);
    }

    private static void inParallel(int tasks, IntConsumer task) {
        try (var threads = Executors.newFixedThreadPool(16)) {
            IntStream.range(0, tasks)
                    .mapToObj(each -> CompletableFuture.runAsync(() -> task.accept(each), threads))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }

    /** Makes a till's only sale. It retries, because a node that has lost its lease fails asks. */
    private static void sell(ClusterSystem node, int number) {
        var till = TillRef.of(node, number);
        eventually(() -> {
            if (till.ask(new Till.Count()) == 0) {
                till.ask(new Till.Sell(1));
            }
        });
    }

    private static void assertAllSold(ClusterSystem node, TestSchema schema, int tills) {
        eventually(() -> assertThat(schema.strings("SELECT count(DISTINCT till) FROM sale"))
                .containsExactly(String.valueOf(tills)));
        inParallel(
                8, _ -> eventually(() -> assertThat(TillRef.view(node).count()).isEqualTo(tills)));
    }

    @Test
    void aSmallerBoundIsRejectedWithTheMinimum() {
        var journal = TestSchema.create().journal().maxConnections(MINIMUM - 1);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> start(journal))
                .withMessageContaining("must be at least 6 for this program, but was 5");
    }

    @Test
    void theMinimumServesAProjectionThatQueriesAViewAcrossASlowQueryAndARestart() throws SQLException {
        TestSchema.assumeInstalled();
        try (var server = PostgresServer.start()) {
            var schema = TestSchema.on(server);
            var source = new CountingDataSource(server.url());
            try (var node = start(journal(source, schema).maxConnections(MINIMUM))) {
                var sales = new SalesInSql(schema);
                var queries = new AtomicInteger();
                sales.hook = (serial, connection) -> {
                    assertThat(TillRef.view(node).count()).isPositive();
                    queries.incrementAndGet();
                };
                node.projections().start(new SalesInSqlProjector(sales));
                inParallel(TILLS, each -> sell(node, each));
                assertAllSold(node, schema, TILLS);

                duringASlowQuery(node, schema, () -> {
                    inParallel(TILLS, each -> sell(node, TILLS + each));
                    awaitChange(schema, "SELECT max(changed_at) FROM casty_actor WHERE key LIKE '%lease%'");
                    awaitChange(schema, "SELECT max(checked_at) FROM casty_view WHERE name <> '@states'");
                });
                assertAllSold(node, schema, 2 * TILLS);

                server.kill();
                server.startAgain();
                // Requires a backfill. The statement can be the victim of a deadlock with the node's check.
                eventually(() -> schema.execute("UPDATE casty_view SET stale_since = '-infinity', epoch = epoch + 1"));
                inParallel(TILLS, each -> sell(node, 2 * TILLS + each));
                assertAllSold(node, schema, 3 * TILLS);

                assertThat(queries).hasValueGreaterThanOrEqualTo(3 * TILLS);
                assertThat(source.peak()).isBetween(MINIMUM - 1, MINIMUM);
            }
            eventually(() -> assertThat(source.open()).isZero());
        }
    }

    /** Runs checks while a query waits for a lock, and so holds the only connection for queries. */
    private static void duringASlowQuery(ClusterSystem node, TestSchema schema, Runnable checks) throws SQLException {
        try (var threads = Executors.newSingleThreadExecutor();
                var blocker = schema.connect();
                var statement = blocker.createStatement()) {
            blocker.setAutoCommit(false);
            statement.execute("LOCK casty_projection");
            var slow = CompletableFuture.runAsync(node.projections()::status, threads);
            eventually(() -> assertThat(schema.strings(
                            "SELECT pid FROM pg_locks WHERE NOT granted AND pid IN (SELECT pid FROM pg_locks"
                                    + " WHERE locktype = 'advisory')"))
                    .isNotEmpty());

            checks.run();

            assertThat(slow).isNotDone();
            blocker.rollback();
            slow.join();
        }
    }

    private static void awaitChange(TestSchema schema, String query) {
        var before = schema.strings(query);
        assertThat(before).doesNotContainNull();
        eventually(() -> assertThat(schema.strings(query)).isNotEqualTo(before));
    }

    /** Prints the figures of the reference. */
    @Test
    @EnabledIfSystemProperty(named = "casty.depth", matches = "release")
    void withoutABoundANodeStaysWithinTheDocumentedConnections() throws SQLException {
        var schema = TestSchema.create();
        var source = new CountingDataSource(schema.url());
        try (var node = start(journal(source, schema))) {
            eventually(() -> assertThat(TillRef.view(node).count()).isZero());
            report("startup", source);
            eventually(() -> assertThat(source.open()).isLessThanOrEqualTo(IDLE));
            report("settling", source);
            inParallel(2_000, each -> TillRef.of(node, each).ask(new Till.Sell(1)));
            report("activations and commits", source);
            inParallel(500, each -> {
                var first = TillRef.of(node, 2 * each);
                var second = TillRef.of(node, 2 * each + 1);
                node.transaction(first, second).run(tx -> {
                    first.within(tx).ask(new Till.Sell(1));
                    second.within(tx).ask(new Till.Sell(1));
                });
            });
            report("transactions", source);
            inParallel(32, each -> {
                node.inspector().operations().search("till", "", 100).join();
                node.inspector().operations().state("/rm.till-" + each).join();
                node.inspector().journal().join();
            });
            report("operators' queries", source);
            inParallel(200, _ -> assertThat(TillRef.view(node).count()).isEqualTo(2_000));
            report("view queries", source);
            node.projections().start(new SalesInSqlProjector(new SalesInSql(schema)));
            assertThat(node.projections().await(PROJECTION, TIMEOUT)).isTrue();
            report("a projection with two partitions", source);
        }
    }

    private static void report(String work, CountingDataSource source) throws SQLException {
        int peak = source.takePeak();
        System.out.println("connections after " + work + ": " + source.open() + " open, at most " + peak);
        assertThat(peak).isLessThanOrEqualTo(UNBOUNDED_MAXIMUM);
    }
}
