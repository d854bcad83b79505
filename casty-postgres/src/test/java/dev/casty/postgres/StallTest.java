package dev.casty.postgres;

import static dev.casty.postgres.Ledger.append;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.depth.Slow;
import dev.casty.journal.Entry.Kind;
import dev.casty.journal.JournalUnavailableException;
import dev.casty.journal.Obstacle;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.postgresql.ds.PGSimpleDataSource;

/** Nothing blocks the journal indefinitely. */
@Slow
class StallTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final Sql sql = new Sql();

    private PostgresJournal through(FaultyProxy proxy) {
        return PostgresJournal.at(proxy.url() + "&sendBufferSize=65536")
                .schema(sql.schema())
                .timeout(TIMEOUT)
                .lease(Duration.ofHours(1));
    }

    /**
     * The first case blocks in a socket write. The second also leaves a backend behind that holds the lease's lock. Both
     * limits exceed what the maintenance at startup sends, so it is the writer's connection that goes silent.
     */
    @ParameterizedTest
    @CsvSource({"900000, 20000", "3000000, 1500000"})
    void aConnectionThatGoesSilentDuringAWriteIsReplaced(int bytes, int sent) {
        try (var proxy = new FaultyProxy(sql.url());
                var open = through(proxy).open()) {
            var backend = sql.value("SELECT backend FROM $.casty_writer WHERE id = 0");
            proxy.silenceAfter(sent);

            assertThat(append(open, "/large", 1, Kind.SNAPSHOT, "x".repeat(bytes)))
                    .failsWithin(Eventually.LIMIT)
                    .withThrowableThat()
                    .withCauseInstanceOf(JournalUnavailableException.class);
            Eventually.holds(() -> assertThat(open.obstacle()).isEmpty());
            append(open, "/a", 1, Kind.CHANGE, "one").join();
            assertThat(sql.run("SELECT pid FROM pg_stat_activity")).doesNotContain(backend);
        }
    }

    @Test
    void anIdleReadConnectionThatWasDroppedIsReplacedBeforeItIsNeeded() {
        try (var proxy = new FaultyProxy(sql.url());
                var open = through(proxy).readers(1).open()) {
            open.read("/a");
            int connections = proxy.connections();
            proxy.silenceAll();

            Eventually.holds(() -> assertThat(proxy.connections()).isGreaterThan(connections));
            assertThat(open.read("/a").entries()).isEmpty();
        }
    }

    @Test
    void theReaderSurvivesAnErrorInItsKeepaliveQuery() {
        var hasFailed = new AtomicBoolean();
        var source = new PGSimpleDataSource() {
            private static final long serialVersionUID = 1;

            @Override
            public Connection getConnection() throws SQLException {
                return failingOnce(super.getConnection(), "SELECT 1;COMMIT", hasFailed);
            }
        };
        source.setURL(sql.url());
        try (var open = WithoutActors.open(
                PostgresJournal.of(source).schema(sql.schema()).timeout(TIMEOUT).readers(1))) {
            Eventually.holds(() -> assertThat(hasFailed).isTrue());

            assertThat(open.readAsync("/a")).succeedsWithin(Eventually.LIMIT);
        }
    }

    private static Connection failingOnce(Connection connection, String statementEnd, AtomicBoolean hasFailed) {
        InvocationHandler handler = (proxy, method, arguments) -> {
            if (method.getName().equals("prepareStatement")
                    && arguments[0].toString().endsWith(statementEnd)
                    && !hasFailed.getAndSet(true)) {
                throw new InternalError("injected");
            }
            try {
                return method.invoke(connection, arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        };
        return (Connection)
                Proxy.newProxyInstance(StallTest.class.getClassLoader(), new Class<?>[] {Connection.class}, handler);
    }

    @Test
    void aStalledWriterThreadShowsInTheHealthCheck() {
        var released = new CompletableFuture<Void>();
        try (var open = sql.journal().timeout(TIMEOUT).open()) {
            open.onWrite(write -> released.join());
            var written = append(open, "/a", 1, Kind.CHANGE, "one");
            try {
                Eventually.holds(
                        () -> assertThat(open.obstacle().map(Obstacle::toString).orElse(""))
                                .contains("stalled"));
            } finally {
                released.complete(null);
            }

            written.join();
            Eventually.holds(() -> assertThat(open.obstacle()).isEmpty());
        }
    }

    @Test
    void aBurstOfDeletionsIsPurgedInOneRound() {
        sql.journal().open().close();
        sql.run("""
            INSERT INTO $.casty_actor (key, sequence, changed_at) SELECT n, 1, now() FROM generate_series(1, 12000) n;
            ANALYZE $.casty_actor;
            UPDATE $.casty_actor SET deleted_at = now() - interval '2 days' WHERE key <> '1'
            """);

        try (var open = sql.journal().open()) {
            Eventually.holds(() ->
                    assertThat(sql.value("SELECT count(*) FROM $.casty_actor")).isEqualTo("1"));
            assertThat(open.keys()).containsExactly("1");
        }
    }

    @Test
    void aReadDoesNotWaitForAnotherThatIsBlocked() throws SQLException {
        try (var node = sql.journal().timeout(Duration.ofHours(1)).openShared()) {
            node.fence(1, 1).join();
            try (var lock = sql.hold("SELECT FROM $.casty_fence FOR SHARE")) {
                var blocked = node.fence(1, 2);
                Eventually.holds(() -> assertThat(sql.run("SELECT pid FROM pg_locks WHERE NOT granted"))
                        .isNotEmpty());

                assertThat(node.readAsync("/a")).succeedsWithin(Eventually.LIMIT);
                assertThat(blocked).isNotDone();
                lock.rollback();
            }
        }
    }

    @Test
    void aMissingTableIsReportedWithTheErrorOfTheDatabase() {
        try (var open = sql.journal().timeout(TIMEOUT).open()) {
            sql.run("ALTER TABLE $.casty_entry RENAME TO moved");

            assertThatThrownBy(() -> append(open, "/a", 1, Kind.CHANGE, "one").join())
                    .hasCauseInstanceOf(JournalUnavailableException.class)
                    .hasMessageContaining("casty_entry\" does not exist");
        }
    }
}
