package dev.casty.tests.guarantees.execution;

import static org.awaitility.Awaitility.await;

import dev.casty.postgres.PostgresJournal;
import dev.casty.testkit.postgres.PostgresServer;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/**
 * A real PostgreSQL server that can fail, slow down and go back to a backup. The operations that need the server end an
 * outage first.
 */
final class FaultyDatabase implements AutoCloseable {
    /** Shorter than most faults, so that commits are left in doubt. */
    private static final Duration JOURNAL_TIMEOUT = Duration.ofSeconds(3);

    /** Long enough for the nodes to reconnect and commit in between. */
    private static final Duration TERMINATION_INTERVAL = Duration.ofMillis(300);

    private static final List<String> TABLES = List.of("actor", "entry", "writer", "fence", "request");

    /** The SQLSTATEs of a lock timeout and a deadlock. */
    private static final Set<String> LOCK_CONFLICTS = Set.of("55P03", "40P01");

    private static final String TERMINATE = """
        SELECT pg_terminate_backend(pid) FROM pg_stat_activity
        WHERE backend_type = 'client backend' AND pid <> pg_backend_pid()
        """;

    /** The delay comes at the commit, where other faults are most likely to do harm. */
    private static final String SLOW_DOWN = """
        CREATE OR REPLACE FUNCTION delay() RETURNS trigger LANGUAGE plpgsql
        AS 'BEGIN PERFORM pg_sleep(0.04); RETURN NULL; END';
        CREATE CONSTRAINT TRIGGER delay AFTER INSERT OR UPDATE ON casty_actor INITIALLY DEFERRED
        FOR EACH ROW WHEN (NEW.range IS NOT NULL) EXECUTE FUNCTION delay()
        """;

    /**
     * Each batch advances the batch counter of its node, which is a row with a negative id. A takeover changes many such
     * rows, so the transaction's id decides for all of them together.
     */
    private static final String INTERRUPT_COMMITS = """
        CREATE FUNCTION terminate() RETURNS trigger LANGUAGE plpgsql
        AS 'BEGIN PERFORM pg_terminate_backend(pg_backend_pid()); PERFORM pg_sleep(1); RETURN NULL; END';
        CREATE CONSTRAINT TRIGGER terminate AFTER UPDATE ON casty_writer INITIALLY DEFERRED
        FOR EACH ROW WHEN (NEW.id < -1 AND NEW.batch > OLD.batch AND hashtext(pg_current_xact_id()::text) % 5 = 0)
        EXECUTE FUNCTION terminate()
        """;

    private static final Runnable NOTHING = () -> {};

    private final PostgresServer server = PostgresServer.start();
    private final AtomicInteger terminatedBackends = new AtomicInteger();
    private Runnable endOfOutage = NOTHING;

    static PostgresJournal journal(String url) {
        return PostgresJournal.at(url).timeout(JOURNAL_TIMEOUT);
    }

    String url() {
        return server.url();
    }

    int terminatedBackends() {
        return terminatedBackends.get();
    }

    void kill() {
        server.kill();
        endOfOutage = server::startAgain;
    }

    void pause() {
        server.pause();
        endOfOutage = server::resume;
    }

    /** Terminates all backends repeatedly, until {@link #recover} is called. */
    void terminateBackends() {
        var isOver = new AtomicBoolean();
        var task = CompletableFuture.runAsync(() -> terminateUntil(isOver), Thread.ofPlatform()::start);
        endOfOutage = () -> {
            isOver.set(true);
            task.join();
        };
    }

    private void terminateUntil(AtomicBoolean isOver) {
        try (var connection = DriverManager.getConnection(url());
                var statement = connection.createStatement()) {
            do {
                for (var rows = statement.executeQuery(TERMINATE); rows.next(); ) {
                    terminatedBackends.addAndGet(rows.getBoolean(1) ? 1 : 0);
                }
                LockSupport.parkNanos(TERMINATION_INTERVAL.toNanos());
            } while (!isOver.get());
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    /** Ends the current outage, if there is one. */
    void recover() {
        var end = endOfOutage;
        endOfOutage = NOTHING;
        end.run();
    }

    /** From now on, one batch or takeover in five loses its backend just before it commits. */
    void interruptCommits() {
        inTransaction(INTERRUPT_COMMITS, NOTHING);
    }

    void slow(boolean on) {
        inTransaction(on ? SLOW_DOWN : "DROP TRIGGER delay ON casty_actor", NOTHING);
    }

    /** Copies the tables. The lock keeps actors from committing until the callback has run. */
    void backUp(Runnable atThatMoment) {
        inTransaction(
                "LOCK casty_actor IN EXCLUSIVE MODE;"
                        + forEachTable("DROP TABLE IF EXISTS backup_#; CREATE TABLE backup_# AS TABLE casty_#"),
                atThatMoment);
    }

    /** Replaces the tables atomically, as {@code pg_restore --single-transaction} does. All connections survive. */
    void restore(Runnable atThatMoment) {
        inTransaction(
                forEachTable("TRUNCATE casty_# CASCADE") + forEachTable("INSERT INTO casty_# TABLE backup_#"),
                atThatMoment);
    }

    private static String forEachTable(String statement) {
        return TABLES.stream().map(each -> statement.replace("#", each) + ";").collect(Collectors.joining());
    }

    /** Gives way to the nodes instead of deadlocking with them, and tries again. */
    private void inTransaction(String script, Runnable beforeCommit) {
        recover();
        try (var connection = DriverManager.getConnection(url())) {
            connection.setAutoCommit(false);
            connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
            await().atMost(Duration.ofMinutes(1))
                    .pollInSameThread()
                    .pollDelay(Duration.ZERO)
                    .until(() -> tryToRun(connection, "SET LOCAL lock_timeout = '200ms';" + script));
            beforeCommit.run();
            connection.commit();
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    private static boolean tryToRun(Connection connection, String script) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute(script);
            return true;
        } catch (SQLException e) {
            if (!LOCK_CONFLICTS.contains(e.getSQLState())) {
                throw e;
            }
            connection.rollback();
            return false;
        }
    }

    @Override
    public void close() {
        server.close();
    }
}
