package dev.casty.postgres.database;

import dev.casty.runtime.time.ExponentialBackoff;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Holds a connection and replaces it when it breaks, with exponential backoff. Connecting happens on another thread,
 * because it may take longer than the caller can wait. Not thread-safe.
 *
 * @param <T> the connection, or an object that holds it
 */
public final class Reconnecting<T extends ConnectionHolder> implements AutoCloseable {
    private static final long FIRST_PAUSE_MILLIS = 20;
    private static final long MAX_PAUSE_MILLIS = 500;

    private final DatabaseConnection.Work<T> opener;
    private final ExponentialBackoff backoff = ExponentialBackoff.ofMillis(FIRST_PAUSE_MILLIS, MAX_PAUSE_MILLIS);

    /** The connection or the running attempt; null if there is neither. */
    private @Nullable CompletableFuture<T> current;

    /** False for the first attempt after a success, which starts without a pause. */
    private boolean isRetry;

    private @Nullable SQLException lastFailure;

    /** Connects on first use. */
    public Reconnecting(DatabaseConnection.Work<T> opener) {
        this.opener = opener;
    }

    /** Starts with an open connection. */
    public Reconnecting(T first, DatabaseConnection.Work<T> opener) {
        this.opener = opener;
        current = CompletableFuture.completedFuture(first);
    }

    /** Returns whether {@link #get} would return immediately. */
    public boolean isConnected() {
        return current != null && current.isDone() && !current.isCompletedExceptionally();
    }

    /**
     * Returns the connection, and retries until the deadline if there is none. An attempt that is running at the
     * deadline continues in the background.
     *
     * @param deadline in {@link System#nanoTime}
     */
    public T get(long deadline) throws SQLException {
        while (true) {
            var attempt = current == null ? connect() : current;
            current = attempt;
            try {
                var connected = attempt.get(Math.max(0, deadline - System.nanoTime()), TimeUnit.NANOSECONDS);
                lastFailure = null;
                return connected;
            } catch (TimeoutException e) {
                throw lastFailure == null
                        ? new SQLTimeoutException("timed out waiting for a connection", "08001", e)
                        : lastFailure;
            } catch (ExecutionException e) {
                current = null;
                lastFailure = asSqlException(e.getCause());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new SQLException("interrupted while waiting for a connection", "08001", e);
            }
        }
    }

    /** Starts an attempt to connect, unless there is a connection or an attempt is running. */
    public void connectInBackground() {
        if (current == null || current.isCompletedExceptionally()) {
            current = connect();
        }
    }

    /** Returns the failure of a task on another thread, or throws it if it is unchecked. */
    static SQLException asSqlException(@Nullable Throwable cause) {
        return switch (cause) {
            case SQLException known -> known;
            case RuntimeException unchecked -> throw unchecked;
            case Error error -> throw error;
            case null, default -> throw new IllegalStateException(cause);
        };
    }

    private CompletableFuture<T> connect() {
        long pauseMillis = isRetry ? TimeUnit.NANOSECONDS.toMillis(backoff.nextNanos()) : 0;
        isRetry = true;
        var result = new CompletableFuture<T>();
        Thread.ofPlatform().name("casty-postgres-connect").daemon().start(() -> {
            try {
                RetryDelays.sleep(pauseMillis);
                result.complete(opener.run());
            } catch (SQLException | RuntimeException | Error e) {
                result.completeExceptionally(e);
            }
        });
        return result;
    }

    /** Resets the backoff. Connecting alone doesn't, because an error may recur on every new connection. */
    public void succeeded() {
        isRetry = false;
        backoff.reset();
    }

    /** Abandons the connection. The cause is what {@link #get} reports until it has a newer error or a connection. */
    public void drop(SQLException cause) {
        var last = current;
        if (last != null && isConnected()) {
            current = null;
            lastFailure = cause;
            last.join().abandon();
        }
    }

    @Override
    public void close() {
        var last = current;
        if (last != null) {
            var _ = last.thenAccept(ConnectionHolder::close);
        }
    }
}
