package dev.casty.postgres.database;

import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;

/** Detects a pooler, such as PgBouncer, between the driver and the server. */
public final class Poolers {
    static final int DRIVER_PREPARE_THRESHOLD = 5;

    private Poolers() {}

    /** Returns the driver's connection within a pool's, or null if it is hidden or from another driver. */
    public static @Nullable PGConnection driverOf(Connection connection) throws SQLException {
        return connection.isWrapperFor(PGConnection.class) ? connection.unwrap(PGConnection.class) : null;
    }

    /** Returns whether there is a pooler, which gives its client a process id of its own invention. */
    public static boolean isPooled(PGConnection driver, int serverPid) {
        return driver.getBackendPID() != serverPid;
    }

    /**
     * Returns whether a pooled connection may use named statements. Most poolers mix up those of different clients, so they
     * are used only if the application has configured a {@code prepareThreshold}.
     */
    public static boolean allowsNamedStatements(PGConnection driver) {
        return driver.getPrepareThreshold() != DRIVER_PREPARE_THRESHOLD;
    }
}
