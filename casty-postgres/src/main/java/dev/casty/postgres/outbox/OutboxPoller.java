package dev.casty.postgres.outbox;

import dev.casty.ActorSystem;
import dev.casty.postgres.database.Connector;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.Reconnecting;
import dev.casty.postgres.database.SqlErrorKind;
import dev.casty.postgres.outbox.SqlOutboxTable.Statistics;
import java.sql.SQLException;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The thread that runs one process's transfers, and reports what keeps rows in the table. Thread-safe. */
public final class OutboxPoller implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(OutboxPoller.class);
    private static final long POLL_MILLIS = 200;
    private static final Duration STATISTICS_INTERVAL = Duration.ofSeconds(2);
    private static final Duration WARNING_INTERVAL = Duration.ofMinutes(1);

    private final ActorSystem system;
    private final String tableName;
    private final Duration timeout;
    private final Thread thread;
    private final BlockingQueue<Boolean> wakeUps = new ArrayBlockingQueue<>(1);
    private volatile Statistics statistics = new Statistics(0, 0, Duration.ZERO, "");
    private volatile boolean isClosed;

    // Confined to the thread.
    private final Reconnecting<DatabaseConnection> connections;
    private final Interval measurements = new Interval(STATISTICS_INTERVAL);
    private final Interval rowWarnings = new Interval(WARNING_INTERVAL);
    private final Interval outageWarnings = new Interval(WARNING_INTERVAL);

    /** Takes ownership of {@code first}, a connection that the connector has opened. */
    public OutboxPoller(ActorSystem system, Connector connector, DatabaseConnection first, Duration timeout) {
        this.system = system;
        this.timeout = timeout;
        tableName = first.tables().name("outbox");
        connections = new Reconnecting<>(first, connector::connect);
        thread = Thread.ofPlatform().name("casty-postgres-outbox").daemon().unstarted(this::run);
    }

    /** Starts the thread, unless it has been started or closed. */
    public synchronized void start() {
        if (!isClosed && thread.getState() == Thread.State.NEW) {
            thread.start();
        }
    }

    public void wake() {
        wakeUps.offer(true);
    }

    /** Returns the latest measurement. */
    public Statistics statistics() {
        return statistics;
    }

    private void run() {
        try (connections) {
            while (!isClosed) {
                if (!poll()) {
                    wakeUps.poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
                }
            }
        } catch (InterruptedException closed) {
            // The next transfer, in any process, continues from wherever this one has stopped.
        }
    }

    private boolean poll() throws InterruptedException {
        try {
            var table = new SqlOutboxTable(connections.get(System.nanoTime() + timeout.toNanos()));
            if (measurements.isDue()) {
                measure(table);
            }
            boolean hasProgressed = OutboxTransfer.run(table, system, UUID.randomUUID());
            connections.succeeded();
            return hasProgressed;
        } catch (SQLException e) {
            connections.drop(e);
            backOff(SqlErrorKind.describe(e));
        } catch (RuntimeException | Error e) { // if this thread ended, messages would pile up unnoticed
            backOff(e.toString());
        }
        return false;
    }

    private void measure(SqlOutboxTable table) throws SQLException {
        var measured = table.statistics();
        if (measured.failedRows() > 0 && rowWarnings.isDue()) {
            LOG.warn(
                    "The outbox {} has {} unreadable messages, and later messages to their receivers wait. Deploy a"
                            + " version that can read them, or delete their rows. One of them is {}",
                    tableName,
                    measured.failedRows(),
                    measured.exampleFailure());
        }
        statistics = measured;
    }

    private void backOff(String cause) throws InterruptedException {
        if (!isClosed && outageWarnings.isDue()) {
            LOG.warn("The outbox {} can't be relayed; its messages are kept and retried. Cause: {}", tableName, cause);
        }
        Thread.sleep(POLL_MILLIS);
    }

    @Override
    public synchronized void close() {
        boolean wasClosed = isClosed;
        isClosed = true;
        if (thread.getState() != Thread.State.NEW) {
            stopThread();
        } else if (!wasClosed) {
            connections.close();
        }
    }

    private void stopThread() {
        thread.interrupt();
        try {
            thread.join(timeout);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Limits how often a task runs. */
    private static final class Interval {
        private final long nanos;
        private long next = System.nanoTime();

        Interval(Duration length) {
            nanos = length.toNanos();
        }

        boolean isDue() {
            long now = System.nanoTime();
            if (now - next < 0) {
                return false;
            }
            next = now + nanos;
            return true;
        }
    }
}
