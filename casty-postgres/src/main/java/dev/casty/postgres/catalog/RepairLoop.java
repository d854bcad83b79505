package dev.casty.postgres.catalog;

import dev.casty.postgres.database.ConnectionPool;
import dev.casty.postgres.database.DatabaseConnection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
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

    private final String threadName;
    private final DatabaseConnection.Work<DatabaseConnection> connector;
    private final ConnectionPool.Use<Outcome> repair;
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile @Nullable DatabaseConnection busy;
    private boolean isRunning;
    private boolean isRequested;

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
        this.threadName = threadName;
        this.connector = connector;
        this.repair = repair;
    }

    /** Ensures that an attempt begins after this call. */
    synchronized void request() {
        isRequested = true;
        if (!isRunning && closed.getCount() > 0) {
            isRunning = true;
            Thread.ofPlatform().name(threadName).daemon().start(this::run);
        }
    }

    private synchronized boolean continuesAfter(Outcome outcome) {
        isRunning = isRequested || outcome != Outcome.DONE;
        isRequested = false;
        return isRunning;
    }

    private void run() {
        var outcome = Outcome.DONE;
        long backoffMillis = FIRST_PAUSE_MILLIS;
        while (continuesAfter(outcome)) {
            long startNanos = System.nanoTime();
            outcome = attempt();
            long tookMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
            long pauseMillis = Math.min(backoffMillis, outcome.maxPause.toMillis());
            backoffMillis = Math.max(FIRST_PAUSE_MILLIS, 2 * pauseMillis);
            if (awaitClose(
                    outcome == Outcome.NEEDS_OPERATOR
                            ? Math.max(pauseMillis, PAUSES_PER_ATTEMPT * tookMillis)
                            : pauseMillis)) {
                return;
            }
        }
    }

    private Outcome attempt() {
        try (var connection = connector.run()) {
            busy = connection;
            return closed.getCount() == 0 ? Outcome.DONE : repair.run(connection);
        } catch (SQLException | RuntimeException e) {
            // The writer reports an outage.
            LOG.debug("The catalog could not be checked", e);
            return Outcome.BLOCKED;
        } finally {
            busy = null;
        }
    }

    /** The jitter separates nodes whose attempts have collided. */
    private boolean awaitClose(long millis) {
        try {
            return closed.await(millis + ThreadLocalRandom.current().nextLong(millis / 4 + 1), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    @Override
    public void close() {
        closed.countDown();
        var connection = busy;
        if (connection != null) {
            connection.abandon();
        }
    }
}
