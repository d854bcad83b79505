package dev.casty.postgres.database;

import java.sql.SQLException;

/** Pauses between two attempts at a database operation. */
public final class RetryDelays {
    private RetryDelays() {}

    /** Sleeps. An interrupt fails the operation, and the thread stays interrupted. */
    public static void sleep(long millis) throws SQLException {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SQLException("interrupted while waiting for the database", "57014", e);
        }
    }
}
