package dev.casty.postgres.database;

import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Puts a deadline on socket writes, which JDBC's network timeout doesn't cover.
 *
 * <p>A small request always fits in the socket buffer, so it runs on the caller's thread. A large one runs on a helper
 * thread, which the caller can leave behind. Aborting the connection from a timer would not be enough, because closing
 * a TLS socket waits for the blocked write.
 */
final class RequestSender implements AutoCloseable {
    /** Together with the SQL text, this stays below the initial send buffer of common systems, which is 16 KiB. */
    private static final long MAX_INLINE_BYTES = 8 << 10;

    private static final int MAX_BYTES_PER_CHAR = 3;

    private final ExecutorService helper = Executors.newCachedThreadPool(
            Thread.ofPlatform().name("casty-postgres-sender").daemon().factory());

    /**
     * Executes the statement.
     *
     * @throws SQLTimeoutException if it is still running, in which case the connection must not be used again
     */
    void execute(PreparedStatement statement, Object[] parameters, Duration timeout) throws SQLException {
        if (size(parameters) <= MAX_INLINE_BYTES) {
            statement.execute();
            return;
        }
        try {
            helper.submit(() -> statement.execute()).get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw Reconnecting.asSqlException(e.getCause());
        } catch (TimeoutException e) {
            throw timedOut(timeout, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SQLTimeoutException("interrupted while waiting for the database", "08006", e);
        }
    }

    static SQLTimeoutException timedOut(Duration timeout, Throwable cause) {
        return new SQLTimeoutException(
                "the database did not respond within " + timeout.toMillis() + " ms", "08006", cause);
    }

    /** Returns an upper estimate of the encoded size. */
    private static long size(@Nullable Object value) {
        return Integer.BYTES
                + switch (value) {
                    case byte[] bytes -> bytes.length;
                    case String text -> (long) MAX_BYTES_PER_CHAR * text.length();
                    case long[] numbers -> 12L * numbers.length;
                    case int[] numbers -> 8L * numbers.length;
                    case boolean[] flags -> 5L * flags.length;
                    case Object[] elements -> sum(elements);
                    case null, default -> 2 * Long.BYTES;
                };
    }

    private static long sum(Object[] elements) {
        long sum = 0;
        for (var each : elements) {
            sum += size(each);
        }
        return sum;
    }

    @Override
    public void close() {
        helper.shutdown();
    }
}
