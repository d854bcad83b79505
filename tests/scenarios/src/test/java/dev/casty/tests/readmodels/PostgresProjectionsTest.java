package dev.casty.tests.readmodels;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.casty.ActorSystem;
import dev.casty.AskException;
import dev.casty.annotation.Ignores;
import dev.casty.annotation.On;
import dev.casty.annotation.Projection;
import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterSystem;
import dev.casty.cluster.node.DefaultClusterSystem;
import dev.casty.depth.CapturedLog;
import dev.casty.depth.Depth;
import dev.casty.depth.PgBouncer;
import dev.casty.depth.Slow;
import dev.casty.inspect.EffectFilter;
import dev.casty.inspect.EffectReport;
import dev.casty.inspect.RepairAction;
import dev.casty.inspect.RepairResult;
import dev.casty.stream.Logged;
import dev.casty.stream.ProjectionStatus;
import dev.casty.testkit.postgres.PostgresServer;
import dev.casty.tests.fixtures.TestSchema;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Slow
class PostgresProjectionsTest {
    private static final String NAME = "sales.sql";
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String SERIALS = "SELECT serial FROM sale ORDER BY arrival";

    private final TestSchema schema = TestSchema.create();
    private final SalesInSql sales = new SalesInSql(schema);

    private static void catchUp(ActorSystem system) {
        assertThat(system.projections().await(NAME, TIMEOUT)).isTrue();
    }

    @Test
    void aNewProjectionStartsAtTheBeginningAndCanBeRebuilt() {
        try (var system = schema.start()) {
            TillRef.of(system, 1).ask(new Till.Sell(3));
            system.projections().start(new SalesInSqlProjector(sales));
            catchUp(system);
            schema.execute("UPDATE sale SET serial = 0");
            system.projections().rebuild(NAME);
            catchUp(system);
            assertThat(schema.strings(SERIALS)).containsExactly("1", "2", "3");
            assertThat(system.projections().status())
                    .containsExactly(new ProjectionStatus(NAME, 0, Duration.ZERO, 1, ""));
        }
    }

    @Test
    void anEventThatCommitsAfterALaterOneIsNotSkipped() throws SQLException {
        try (var system = schema.start();
                var slow = schema.connect();
                var statement = slow.createStatement()) {
            TillRef.of(system, 1).ask(new Till.Sell(1));
            slow.setAutoCommit(false);
            statement.execute(
                    "INSERT INTO casty_event (emitted_at, hash, emitter, emitter_type, position, type, signature,"
                            + " payload) SELECT emitted_at, hash, 'rm.till-2', emitter_type, position, type, signature,"
                            + " payload FROM casty_event");
            TillRef.of(system, 1).ask(new Till.Sell(1));
            system.projections().start(new SalesInSqlProjector(sales));
            assertThat(system.projections().await(NAME, Duration.ofMillis(1_500)))
                    .isFalse();
            slow.commit();
            catchUp(system);
            assertThat(schema.strings("SELECT till FROM sale ORDER BY arrival")).containsExactly("1", "2", "1");
        }
    }

    @Test
    void neitherAPermanentGapNorAnUnrelatedTransactionStallsIt() throws SQLException {
        try (var system = schema.start();
                var unrelated = schema.connect();
                var statement = unrelated.createStatement()) {
            unrelated.setAutoCommit(false);
            statement.execute("CREATE TABLE other AS SELECT count(*) FROM casty_event");
            schema.execute("SELECT nextval(pg_get_serial_sequence('casty_event', 'id'))");
            system.projections().start(new SalesInSqlProjector(sales));
            TillRef.of(system, 1).ask(new Till.Sell(1));
            catchUp(system);
            assertThat(schema.strings(SERIALS)).containsExactly("1");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"throw", "commit", "rollback", "swallow", "close", "swallow commit", "commit again"})
    void aMisbehavingHandlerAppliesNothingTwiceAndSkipsNothing(String fault) {
        sales.hook = (serial, connection) -> {
            if (serial == 3) {
                misbehave(fault, connection);
            }
        };
        try (var system = schema.start()) {
            TillRef.of(system, 1).ask(new Till.Sell(5));
            system.projections().start(new SalesInSqlProjector(sales));
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(
                                    system.projections().status().getFirst().error())
                            .contains("Till.Sold number 3 of rm.till-1"));
            assertThat(schema.strings(SERIALS)).containsExactly("1", "2");
            sales.hook = (serial, connection) -> {};
            catchUp(system);
            assertThat(schema.strings(SERIALS)).containsExactly("1", "2", "3", "4", "5");
        }
    }

    @Test
    void theEventsBeforeAFailingOneAreRepeatedOnce() {
        var handled = new CopyOnWriteArrayList<Long>();
        sales.hook = (serial, connection) -> {
            if (serial == 8) {
                throw new SQLException("refused");
            }
            handled.add(serial);
        };
        try (var system = schema.start()) {
            TillRef.of(system, 1).ask(new Till.Sell(8));
            system.projections().start(new SalesInSqlProjector(sales));
            awaitError(system, "Till.Sold number 8");
        }
        assertThat(handled).hasSize(2 * 7);
    }

    private void misbehave(String fault, Connection connection) throws SQLException {
        switch (fault) {
            case "commit" -> connection.commit();
            case "rollback" -> connection.rollback();
            case "close" -> connection.close();
            case "swallow" -> {
                try (var statement = connection.createStatement()) {
                    assertThatThrownBy(() -> statement.execute("SELECT 1 / 0")).isInstanceOf(SQLException.class);
                }
            }
            case "swallow commit" -> assertThatThrownBy(connection::commit).isInstanceOf(SQLException.class);
            case "commit again" -> {
                connection.rollback();
                Receipts.execute(connection, "INSERT INTO " + schema.name() + ".sale (serial) VALUES (3)");
                connection.commit();
            }
            default -> throw new SQLException("refused");
        }
    }

    @Test
    void aDeferredTriggerRunsAfterEachEvent() {
        schema.execute("""
            CREATE TABLE seen (sales bigint);
            CREATE FUNCTION count_sales() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT
                AS 'BEGIN INSERT INTO seen SELECT count(*) FROM sale; RETURN NULL; END';
            CREATE CONSTRAINT TRIGGER counting AFTER INSERT ON sale INITIALLY DEFERRED
                FOR EACH ROW EXECUTE FUNCTION count_sales()
            """);
        projectThreeSales();
        assertThat(schema.strings("SELECT sales FROM seen ORDER BY 1")).containsExactly("1", "2", "3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"DELETE ROWS", "DROP"})
    void aTemporaryTableIsEmptiedAfterEachEvent(String action) {
        sales.hook = (serial, connection) -> Receipts.execute(
                connection,
                "CREATE TEMP TABLE IF NOT EXISTS scratch (x int) ON COMMIT " + action
                        + "; INSERT INTO scratch VALUES (1);" + "UPDATE " + schema.name()
                        + ".sale SET till = (SELECT count(*) FROM scratch)");
        projectThreeSales();
        assertThat(schema.strings("SELECT till FROM sale")).containsExactly("1", "1", "1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ALTER TABLE sale ADD stamp timestamptz DEFAULT CURRENT_TIMESTAMP; CREATE INDEX ON sale (till, stamp)",
                "ALTER TABLE sale ADD stamp timestamptz DEFAULT now(); CREATE INDEX ON sale (timezone('UTC', stamp))",
                """
                ALTER TABLE sale ADD stamp bigint;
                CREATE FUNCTION stamp() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN NEW.stamp = txid_current(); RETURN NEW; END';
                CREATE TRIGGER stamping BEFORE INSERT ON sale FOR EACH ROW EXECUTE FUNCTION stamp()
                """
            })
    void aDefaultOrATriggerSeesATransactionForEachEvent(String definition) {
        schema.execute(definition);
        projectThreeSales();
        assertThat(schema.strings("SELECT DISTINCT stamp FROM sale")).hasSize(3);
    }

    /** Its SQL is in a class that it calls. */
    @Projection(value = "flags", of = Till.class)
    @Ignores(Till.Closed.class)
    record Flags(String table) {
        @On
        void sold(Till.Sold sold, Connection connection) throws SQLException {
            if (sold.serial() == 1) {
                Flag.set(connection);
            }
            Receipts.execute(
                    connection, "INSERT INTO " + table + " (till) VALUES (current_setting('shop.flag', true))");
        }
    }

    interface Flag {
        static void set(Connection connection) throws SQLException {
            Receipts.execute(connection, "SET LOCAL shop.flag = 'first'");
        }
    }

    @Test
    void aLocalSettingEndsWithItsEvent() {
        try (var system = schema.start()) {
            TillRef.of(system, 1).ask(new Till.Sell(3));
            system.projections().start(new PostgresProjectionsTest_FlagsProjector(new Flags(schema.name() + ".sale")));
            assertThat(system.projections().await("flags", TIMEOUT)).isTrue();
        }
        assertThat(schema.strings("SELECT till FROM sale ORDER BY arrival")).containsExactly("first", "", "");
    }

    @Test
    void eventsWithoutSuchTablesShareATransaction() {
        schema.execute("""
            ALTER TABLE sale ADD stamp timestamptz DEFAULT clock_timestamp(), ADD created timestamptz DEFAULT now(),
                ADD updated timestamptz;
            CREATE INDEX ON sale (stamp);
            CREATE FUNCTION touch() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN NEW.updated = now(); RETURN NEW; END';
            CREATE TRIGGER touching BEFORE INSERT ON sale FOR EACH ROW EXECUTE FUNCTION touch()
            """);
        projectThreeSales();
        assertThat(schema.strings("SELECT DISTINCT xmin::text FROM sale")).hasSize(1);
    }

    @Test
    void aConstraintThatIsOnlyDeferrableDoesNotEndTheBatch() {
        schema.execute("CREATE TABLE till (id text PRIMARY KEY); INSERT INTO till VALUES ('1');"
                + "ALTER TABLE sale ADD FOREIGN KEY (till) REFERENCES till DEFERRABLE");
        projectThreeSales();
        assertThat(schema.strings("SELECT DISTINCT xmin::text FROM sale")).hasSize(1);
    }

    private void projectThreeSales() {
        try (var system = schema.start()) {
            TillRef.of(system, 1).ask(new Till.Sell(3));
            system.projections().start(new SalesInSqlProjector(sales));
            catchUp(system);
        }
    }

    @Test
    void behindAPoolerNoStatementIsNamed(@TempDir Path directory) throws IOException {
        PgBouncer.assumeInstalled();
        var named = new CopyOnWriteArrayList<Long>();
        sales.hook = (serial, connection) -> {
            try (var statement = connection.createStatement();
                    var row = statement.executeQuery("SELECT count(*) FROM pg_prepared_statements")) {
                row.next();
                named.add(row.getLong(1));
            }
        };
        try (var pooler = new PgBouncer(schema.url(), directory);
                var system = new TestSchema(pooler.url(), schema.name()).start()) {
            TillRef.of(system, 1).ask(new Till.Sell(10));
            system.projections().start(new SalesInSqlProjector(sales));
            catchUp(system);
        }
        assertThat(named).hasSize(10).containsOnly(0L);
    }

    @Test
    void noHandlerRunsInTransactionsThatAreNeverCommitted() {
        var handled = new AtomicLong();
        sales.hook = (serial, connection) -> handled.incrementAndGet();
        try (var system = schema.start()) {
            TillRef.of(system, 1).ask(new Till.Sell(1));
            system.projections().start(new SalesInSqlProjector(sales), work -> {
                try (var connection = schema.connect()) {
                    connection.setAutoCommit(false);
                    work.run(connection);
                }
            });
            awaitError(system, "was not committed");
        }
        assertThat(handled).hasValue(0);
    }

    private static void awaitError(ActorSystem system, String text) {
        await().atMost(TIMEOUT)
                .until(() -> system.projections().status().getFirst().error().contains(text));
    }

    @Test
    void anOperatorSkipsAnEventThatThisReleaseDoesNotKnowAndTheHistoryOmitsIt() {
        try (var system = schema.start()) {
            var till = TillRef.of(system, 1);
            till.ask(new Till.Sell(4));
            schema.execute("UPDATE casty_event SET type = 'shop.Thanked' WHERE id = 2");
            system.projections().start(new SalesInSqlProjector(sales));
            awaitError(system, "Thanked number 2");
            var failing = EffectFilter.all().withStatus(EffectReport.Status.FAILING);

            try (var log = new CapturedLog()) {
                var result = system.inspector()
                        .operations()
                        .repair(RepairAction.DROP, failing)
                        .join();

                // A repetition after a timeout counts the event as skipped, so only the log proves that this call has
                // dropped it.
                assertThat(result).isIn(new RepairResult(1, 0, 0, List.of()), new RepairResult(0, 1, 0, List.of()));
                await().atMost(TIMEOUT)
                        .untilAsserted(() -> assertThat(log.lines())
                                .filteredOn(each -> each.contains("Its tables lack that event"))
                                .singleElement()
                                .asString()
                                .contains("number 2"));
            }
            catchUp(system);
            assertThat(schema.strings(SERIALS)).containsExactly("1", "3", "4");
            assertThat(till.history().stream().map(Logged::event))
                    .containsExactly(new Till.Sold(1), new Till.Sold(3), new Till.Sold(4));
        }
    }

    @Test
    void afterADeadlockAllPartitionsShareOneTransaction() {
        var isFirst = new AtomicBoolean(true);
        sales.hook = (serial, connection) -> {
            if (isFirst.getAndSet(false)) {
                throw new SQLException("deadlock detected", "40P01");
            }
        };
        try (var system = schema.start()) {
            TillRef.of(system, 0).ask(new Till.Sell(1));
            system.projections().start(new SalesInSqlProjector(sales));
            catchUp(system);
            IntStream.range(1, 10).forEach(till -> TillRef.of(system, till).ask(new Till.Sell(1)));
            system.projections().rebuild(NAME);
            catchUp(system);
        }
        assertThat(schema.strings("SELECT count(*) || ' in ' || count(DISTINCT xmin::text) FROM sale"))
                .containsExactly("10 in 1");
    }

    /** Each statement counts an event. Its parameter is the count that the handler has read before. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "UPDATE total SET n = %d + 1",
                "INSERT INTO total VALUES (0, 1) ON CONFLICT (id) DO UPDATE SET n = total.n + 1",
                "SELECT FROM total WHERE id = 0 FOR UPDATE; INSERT INTO total (n) SELECT max(n) + 1 FROM total",
                "SELECT pg_advisory_xact_lock(1); INSERT INTO total (n) SELECT max(n) + 1 FROM total"
            })
    void partitionsThatShareRowsLoseNoUpdate(String counting) {
        schema.execute("CREATE TABLE total (id int UNIQUE, n int); INSERT INTO total VALUES (0, 0)");
        var readers = new AtomicLong();
        var bothHaveRead = new CompletableFuture<Boolean>();
        sales.hook = (serial, connection) -> {
            Receipts.execute(connection, "SET LOCAL search_path = " + schema.name());
            try (var statement = connection.createStatement();
                    var row = statement.executeQuery("SELECT max(n) FROM total")) {
                row.next();
                if (readers.incrementAndGet() == 2) {
                    bothHaveRead.complete(true);
                }
                bothHaveRead.join();
                Receipts.execute(connection, counting.formatted(row.getInt(1)));
            }
        };
        try (var system = schema.start();
                var log = new CapturedLog()) {
            IntStream.range(0, 10).forEach(till -> TillRef.of(system, till).ask(new Till.Sell(1)));
            system.projections().start(new SalesInSqlProjector(sales));
            catchUp(system);
            assertThat(log.lines()).noneMatch(line -> line.matches("(WARN|ERROR) .*projection.*"));
        }
        assertThat(schema.strings("SELECT max(n) FROM total")).containsExactly("10");
    }

    @Test
    void partitionsThatShareNoRowsKeepTheirOwnTransactions() {
        try (var system = schema.start()) {
            IntStream.range(0, 10).forEach(till -> TillRef.of(system, till).ask(new Till.Sell(1)));
            system.projections().start(new SalesInSqlProjector(sales));
            catchUp(system);
        }
        assertThat(schema.strings("SELECT DISTINCT xmin::text FROM sale")).hasSize(2);
    }

    @Test
    void aBlockedProjectionDoesNotSlowItsEmitters() {
        var release = new CompletableFuture<Boolean>();
        var entered = new CompletableFuture<Boolean>();
        sales.hook = (serial, connection) -> {
            entered.complete(true);
            release.join();
        };
        try (var system = schema.start()) {
            system.projections().start(new SalesInSqlProjector(sales));
            TillRef.of(system, 1).ask(new Till.Sell(1));
            entered.join();
            assertThat(TillRef.of(system, 1).ask(new Till.Sell(99))).isEqualTo(100);
            release.complete(true);
            catchUp(system);
            assertThat(schema.strings(SERIALS)).hasSize(100);
        }
    }

    @Test
    void eachEventTakesEffectOnceWhileNodesAndTheDatabaseAreKilledInTurn() {
        int events = Depth.of(5_000, 5_000, 100_000);
        int kills = Depth.of(2, 2, 10);
        try (var server = PostgresServer.start()) {
            var own = TestSchema.on(server);
            var projection = new SalesInSql(own);
            var nodes = new CopyOnWriteArrayList<ClusterSystem>();
            var isDone = new AtomicBoolean();
            var sold = new AtomicLong();
            try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
                try {
                    IntStream.range(0, 3).forEach(_ -> nodes.add(node(own, projection)));
                    IntStream.range(0, 8)
                            .forEach(_ -> threads.execute(() -> {
                                while (!isDone.get()) {
                                    sell(nodes, sold);
                                }
                            }));
                    for (int kill = 1; kill <= kills + 1; kill++) {
                        long goal = sold.get() + events / (kills + 1) + 1;
                        await().pollInterval(Duration.ofMillis(10))
                                .atMost(TIMEOUT)
                                .until(() -> sold.get() >= goal);
                        if (kill % 2 == 0) {
                            server.kill();
                            server.startAgain();
                        } else if (kill <= kills) {
                            ((DefaultClusterSystem) nodes.removeFirst()).kill();
                            nodes.add(node(own, projection));
                        }
                    }
                } finally {
                    isDone.set(true);
                }
            }
            try {
                await().atMost(TIMEOUT).ignoreExceptions().untilAsserted(() -> {
                    catchUp(nodes.getLast());
                    checkSales(own, nodes.getLast(), sold.get());
                });
            } finally {
                nodes.forEach(ClusterSystem::close);
            }
            // The first state that matches could precede a duplicate, so look once more when those nodes are gone.
            try (var last = node(own, projection)) {
                catchUp(last);
                checkSales(own, last, sold.get());
            }
        }
    }

    private static ClusterSystem node(TestSchema schema, SalesInSql projection) {
        var node = ClusterSystem.start(ClusterConfig.local()
                .port(0)
                .journal(schema.journal())
                .joinTimeout(TIMEOUT)
                .build());
        node.projections().start(new SalesInSqlProjector(projection));
        return node;
    }

    private static void sell(List<ClusterSystem> nodes, AtomicLong sold) {
        var random = ThreadLocalRandom.current();
        var live = List.copyOf(nodes);
        try {
            TillRef.of(live.get(random.nextInt(live.size())), random.nextInt(100))
                    .ask(new Till.Sell(3), Duration.ofSeconds(2));
            sold.addAndGet(3);
        } catch (AskException | IllegalStateException unknown) {
            LockSupport.parkNanos(10_000_000);
        }
    }

    private static void checkSales(TestSchema schema, ActorSystem system, long acknowledged) {
        long stored = IntStream.range(0, 100)
                .mapToLong(till -> TillRef.of(system, till).ask(new Till.Count()))
                .sum();
        assertThat(stored).isGreaterThanOrEqualTo(acknowledged);
        assertThat(TillRef.view(system).stream()
                        .mapToLong(each -> each.row().sales())
                        .sum())
                .isEqualTo(stored);
        assertThat(schema.strings("SELECT count(*) FROM sale")).containsExactly(String.valueOf(stored));
        assertThat(schema.strings(
                        "SELECT till FROM (SELECT *, row_number() OVER (PARTITION BY till ORDER BY arrival) AS"
                                + " place FROM sale) s WHERE place <> serial"))
                .isEmpty();
        System.out.println(
                stored + " events took effect once and in order, of which " + acknowledged + " were acknowledged");
    }
}
