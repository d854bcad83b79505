package dev.casty.postgres.journal.query;

import dev.casty.postgres.database.DatabaseConnection;
import java.sql.SQLException;

/**
 * An upper bound on the sequence numbers that one key can have skipped. A writer skips a number only when it has
 * reconnected, and each connection of a single process increments the session of its lease. The nodes of a cluster
 * remove their leases when they leave, so tables that a cluster has used give no bound.
 */
final class SkipLimit {
    private static final long NONE = Long.MAX_VALUE;

    /** The row -1 is a cluster's generation. */
    private static final String SESSIONS =
            "SELECT session FROM {writer} WHERE id = 0 AND NOT EXISTS (SELECT FROM {writer} WHERE id = -1)";

    private SkipLimit() {}

    /** Must be called after the state was read, so that it covers all sessions that have written the state. */
    static long of(DatabaseConnection connection, String key) throws SQLException {
        if (!key.startsWith("/") || !mayReadLeases(connection)) {
            return NONE;
        }
        var sessions = connection.query(SESSIONS, row -> row.getLong(1));
        // One skip is always accepted, because the states may have been restored without the leases.
        return sessions.isEmpty() ? NONE : Math.max(1, sessions.getFirst() - 1);
    }

    /** Tools and read models don't need this privilege, and a refused statement would abort their transaction. */
    private static boolean mayReadLeases(DatabaseConnection connection) throws SQLException {
        return connection.queryLong(
                        "SELECT has_table_privilege(?, 'SELECT')::integer",
                        connection.tables().name("writer"))
                == 1;
    }
}
