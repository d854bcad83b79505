package dev.casty.postgres.database;

import java.sql.SQLException;
import java.time.Duration;

/** Serializes DDL across processes, with the advisory lock that the Flyway callbacks take too. */
public final class SchemaLock {
    /** How long a migration may wait for other migrations, for maintenance commands and for writers. */
    public static final Duration MAX_WAIT = Duration.ofSeconds(20);

    private static final long RETRY_MILLIS = 500;

    private SchemaLock() {}

    /** Runs a migration in a transaction that excludes other migrations, and retries it after a lock conflict. */
    public static <T> T withRetries(
            DatabaseConnection connection, Duration maxWait, DatabaseConnection.Work<T> migration) throws SQLException {
        long deadline = System.nanoTime() + maxWait.toNanos();
        while (true) {
            try {
                return connection.inTransaction(() -> {
                    long leftMillis = Math.max(RETRY_MILLIS, (deadline - System.nanoTime()) / 1_000_000);
                    connection.execute("SET LOCAL lock_timeout = " + leftMillis);
                    lock(connection);
                    return migration.run();
                });
            } catch (SQLException e) {
                if (!SqlErrorKind.isLockConflict(e) || System.nanoTime() - deadline > 0) {
                    throw e;
                }
                RetryDelays.sleep(RETRY_MILLIS);
            }
        }
    }

    /** The lock covers the whole schema, because journals with different prefixes may both have to create it. */
    private static void lock(DatabaseConnection connection) throws SQLException {
        connection.query(
                "SELECT pg_advisory_xact_lock(hashtext(?))",
                row -> true,
                "casty:" + connection.tables().schema());
    }
}
