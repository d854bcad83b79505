package dev.casty.postgres.journal.batch;

import dev.casty.journal.QueryableState;
import dev.casty.journal.QueryableStates;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.SqlErrorKind;
import java.sql.SQLException;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The column {@code actor_key} of the queryable states. It belongs to no table version, because no program needs it to
 * run, and it is written only if it exists.
 */
public final class KeyColumn {
    private static final Logger LOG = LoggerFactory.getLogger(KeyColumn.class);

    private static final String COUNT =
            "SELECT count(*) FROM pg_attribute WHERE attrelid = to_regclass(?) AND attname = 'actor_key'";
    private static final String ADD = "ALTER TABLE {state} ADD COLUMN IF NOT EXISTS actor_key text[]";

    /** Waiting for this lock blocks no writer, and cancels an autovacuum. Waiting to alter the table does block them. */
    private static final String LOCK = """
        SET LOCAL lock_timeout = '2s';
        LOCK TABLE {state} IN SHARE UPDATE EXCLUSIVE MODE;
        SET LOCAL lock_timeout = '250ms';
        """;

    private static final int MAX_TRIES = 4;

    private KeyColumn() {}

    /** Returns whether this program has keys to write, and the table has the column for them. */
    public static boolean isWritten(DatabaseConnection connection, QueryableStates states) throws SQLException {
        return states.haveKeys() && exists(connection);
    }

    private static boolean exists(DatabaseConnection connection) throws SQLException {
        return connection.queryLong(COUNT, connection.tables().name("state")) > 0;
    }

    /** Adds the column if this program has keys to write, or logs why it can't. */
    public static void addIfWanted(DatabaseConnection connection, QueryableStates states, boolean migrates)
            throws SQLException {
        if (!states.haveKeys() || exists(connection)) {
            return;
        } else if (migrates) {
            add(connection, 1);
        } else {
            warn(connection, "automatic migration is turned off");
        }
    }

    private static void add(DatabaseConnection connection, int tries) throws SQLException {
        try {
            connection.inTransaction(() -> {
                connection.execute(connection.tables().expand(LOCK + ADD));
                return true;
            });
        } catch (SQLException e) {
            if (SqlErrorKind.isLockConflict(e) && tries < MAX_TRIES) {
                add(connection, tries + 1);
            } else if (SqlErrorKind.isLockConflict(e) || SqlErrorKind.isPermissionDenied(e)) {
                warn(connection, SqlErrorKind.describe(e));
            } else {
                throw e;
            }
        }
    }

    private static void warn(DatabaseConnection connection, String reason) {
        LOG.warn(
                "The column actor_key can't be added ({}), so queryable states are written without their keys."
                        + " Run {}, restart, and call PostgresJournal.refreshStates()",
                reason,
                connection.tables().expand(ADD));
    }

    /** Returns an actor's key as an array literal, because the rows of a two-dimensional parameter have one length. */
    public static @Nullable String value(QueryableStates states, String key, @Nullable QueryableState state) {
        var parts = state == null ? null : states.keyParts(key, state);
        return parts == null ? null : parts.stream().map(KeyColumn::quote).collect(Collectors.joining(",", "{", "}"));
    }

    private static String quote(String part) {
        return '"' + part.replace("\\", "\\\\").replace("\"", "\\\"").replace('\0', '\uFFFD') + '"';
    }
}
