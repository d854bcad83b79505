package dev.casty.postgres.catalog;

import dev.casty.postgres.database.ConnectionPool;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.runtime.time.BackgroundLoop;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Repeats a repair until nothing is left to do. It has a thread and a connection only meanwhile. Thread-safe. */
final class RepairLoop implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RepairLoop.class);
    private static final long FIRST_PAUSE_MILLIS = 500;

    /** A long attempt, such as an index build that hits a statement timeout, must not keep the server busy. */
    private static final int PAUSES_PER_ATTEMPT = 4;

    private final DatabaseConnection.Work<DatabaseConnection> connector;
    private final ConnectionPool.Use<Outcome> repair;
    private final BackgroundLoop loop;
    private volatile @Nullable DatabaseConnection busy;
    private long backoffMillis = FIRST_PAUSE_MILLIS;

    /** The result of an attempt, in ascending order of urgency. */
    enum Outcome {
        DONE(Duration.ZERO),
        NEEDS_OPERATOR(Duration.ofSeconds(30)),
        BLOCKED(Duration.ofSeconds(4));

        private final Duration maxPause;

        Outcome(Duration maxPause) {
            this.maxPause = maxPause;
        }

        Outcome and(Outcome other) {
            return compareTo(other) >= 0 ? this : other;
        }
    }

    RepairLoop(
            String threadName,
            DatabaseConnection.Work<DatabaseConnection> connector,
            ConnectionPool.Use<Outcome> repair) {
        this.connector = connector;
        this.repair = repair;
        loop = new BackgroundLoop(threadName, this::step);
    }

    /** Ensures that an attempt begins after this call. */
    void request() {
        loop.wake();
    }

    /** Pauses within the step, because a new request must not shorten the backoff. */
    private long step() {
        long startNanos = System.nanoTime();
        var outcome = attempt();
        long tookMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
        long pauseMillis = Math.min(backoffMillis, outcome.maxPause.toMillis());
        backoffMillis = Math.max(FIRST_PAUSE_MILLIS, 2 * pauseMillis);
        if (outcome == Outcome.NEEDS_OPERATOR) {
            pauseMillis = Math.max(pauseMillis, PAUSES_PER_ATTEMPT * tookMillis);
        }
        // The jitter separates nodes whose attempts have collided.
        loop.sleep(Duration.ofMillis(pauseMillis + ThreadLocalRandom.current().nextLong(pauseMillis / 4 + 1)));
        return outcome == Outcome.DONE ? BackgroundLoop.UNTIL_WOKEN : 0;
    }

    private Outcome attempt() {
        try (var connection = connector.run()) {
            busy = connection;
            return loop.isStopped() ? Outcome.DONE : repair.run(connection);
        } catch (SQLException | RuntimeException e) {
            // The writer reports an outage.
            LOG.debug("The catalog could not be checked", e);
            return Outcome.BLOCKED;
        } finally {
            busy = null;
        }
    }

    @Override
    public void close() {
        loop.stop();
        var connection = busy;
        if (connection != null) {
            connection.abandon();
        }
    }
}
