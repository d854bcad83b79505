package dev.casty.postgres.database;

import dev.casty.journal.JournalException;
import dev.casty.journal.JournalUnavailableException;
import dev.casty.postgres.budget.ConnectionQuota;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A few connections for idempotent work on the caller's thread, so that slow queries never delay commits or activations.
 * They are opened on demand. Thread-safe.
 */
public final class ConnectionPool implements AutoCloseable {

    private final DatabaseConnection.Work<DatabaseConnection> connector;
    private final Semaphore permits;
    private final ConnectionQuota quota;
    private final Duration timeout;

    private final IdleConnections<DatabaseConnection> idle =
            new IdleConnections<>(DatabaseConnection::close, System::nanoTime);

    /** Work that may be repeated on another connection. */
    public interface Use<T> {
        T run(DatabaseConnection connection) throws SQLException;
    }

    public ConnectionPool(
            DatabaseConnection.Work<DatabaseConnection> connector, int size, ConnectionQuota quota, Duration timeout) {
        this.quota = quota;
        this.connector = connector;
        this.timeout = timeout;
        permits = new Semaphore(size, true);
        quota.onShortage(idle::clear);
    }

    /**
     * Runs work, and repeats it once if an idle connection turns out to be broken.
     *
     * @param what the subject of the error message
     * @throws JournalException if it fails
     */
    public <T> T run(String what, Use<T> work) {
        try {
            acquire();
            try {
                return attemptWithinQuota(work);
            } finally {
                permits.release();
            }
        } catch (SQLException e) {
            var text = what + " failed: " + SqlErrorKind.describe(e);
            throw SqlErrorKind.of(e) == SqlErrorKind.UNAVAILABLE
                    ? new JournalUnavailableException(text, e)
                    : new JournalException(text, e);
        }
    }

    private void acquire() throws SQLException {
        try {
            if (idle.isClosed() || !permits.tryAcquire(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
                throw new SQLException(
                        idle.isClosed() ? "the journal is closed" : "all read connections are busy", "08001");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SQLException("interrupted while waiting for a connection", "08001", e);
        }
    }

    private <T> T attemptWithinQuota(Use<T> work) throws SQLException {
        var permit = quota.acquireForPool();
        try {
            return attempt(work, idle.take());
        } finally {
            permit.release();
        }
    }

    private <T> T attempt(Use<T> work, @Nullable DatabaseConnection reused) throws SQLException {
        var connection = reused == null ? connector.run() : reused;
        try {
            var result = work.run(connection);
            idle.add(connection);
            return result;
        } catch (SQLException e) {
            connection.abandon();
            if (reused != null
                    && SqlErrorKind.of(e) == SqlErrorKind.UNAVAILABLE
                    && !(e instanceof SQLTimeoutException)) {
                return attempt(work, null);
            }
            throw e;
        } catch (RuntimeException | Error e) {
            connection.close();
            throw e;
        }
    }

    @Override
    public void close() {
        idle.close();
    }
}
