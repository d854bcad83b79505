package dev.casty.postgres.database;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.postgresql.util.PSQLException;
import org.postgresql.util.PSQLWarning;

/** Classifies an SQL error by whether the transaction may have committed, and whether a retry may succeed. */
public enum SqlErrorKind {
    /** The database is unreachable or can't work at the moment. The outcome is unknown, and a retry may succeed. */
    UNAVAILABLE,
    /** The disk is full. Nothing was written. */
    FULL,
    /** The database rejects this particular statement or its data. Nothing was written. */
    REFUSED;

    private static final String DISK_FULL = "53100";

    private static final String PERMISSION_DENIED = "42501";

    /** Casty's own SQLSTATEs, in the class of connection errors. */
    private static final String STANDBY = "08C01";

    private static final String OTHER_DATABASE = "08C02";
    private static final String OTHER_VERSION = "08C03";

    /** A smaller batch may succeed. */
    private static final String OUT_OF_MEMORY = "53200";

    /**
     * The SQLSTATE classes for connection, rollback, authorization, resources, object state, operator intervention,
     * system, configuration, database name, read-only transaction (as after a failover) and statement name.
     */
    private static final Set<String> OUTAGE_CLASSES =
            Set.of("08", "40", "28", "53", "55", "57", "58", "F0", "3D", "25", "26");

    /**
     * The classes for a missing object or privilege. In the journal's own SQL these affect every actor, as during a
     * restore, but inside a trigger or an index function they are a bug that affects only some rows.
     */
    private static final Set<String> NAME_CLASSES = Set.of("42", "3F");

    public static SqlErrorKind of(SQLException error) {
        var state = error.getSQLState();
        if (state == null || state.length() < 2) {
            return UNAVAILABLE;
        } else if (state.equals(DISK_FULL)) {
            return FULL;
        }
        var errorClass = state.substring(0, 2);
        boolean isOutage = (OUTAGE_CLASSES.contains(errorClass) && !state.equals(OUT_OF_MEMORY))
                || (NAME_CLASSES.contains(errorClass) && !isRaisedInFunction(error));
        return isOutage ? UNAVAILABLE : REFUSED;
    }

    private static boolean isRaisedInFunction(SQLException error) {
        var details = error instanceof PSQLException known ? known.getServerErrorMessage() : null;
        return details != null && details.getWhere() != null;
    }

    public static boolean isPermissionDenied(SQLException error) {
        return PERMISSION_DENIED.equals(error.getSQLState());
    }

    static SQLException permissionDenied(String message) {
        return new SQLException(message, PERMISSION_DENIED);
    }

    static SQLException standby(String message) {
        return new SQLException(message, STANDBY);
    }

    /** Returns the error for a connection that leads to other tables than the process uses, or to a copy of them. */
    public static SQLException otherDatabase(String message) {
        return new SQLException(message, OTHER_DATABASE);
    }

    static SQLException otherVersion(String message) {
        return new SQLException(message, OTHER_VERSION);
    }

    /** Returns whether a new connection was refused because the tables don't have the current version. */
    public static boolean isOtherVersion(SQLException error) {
        return OTHER_VERSION.equals(error.getSQLState());
    }

    /** Reports an unchecked failure as an outage, so that its connection is replaced. */
    public static SQLException unexpected(Throwable cause) {
        return new SQLException("unexpected failure: " + cause, "08003", cause);
    }

    /** Returns whether the error may pass without an operator, as an outage or a failover does. */
    public static boolean healsByWaiting(SQLException error) {
        var state = String.valueOf(error.getSQLState());
        // Class 28 is a refused login.
        return !isPermissionDenied(error)
                && !state.equals(OTHER_DATABASE)
                && !isOtherVersion(error)
                && !state.startsWith("28");
    }

    /** Returns whether the connection works, but is not the one that was asked for. */
    static boolean isMisconfiguration(SQLException error) {
        return !healsByWaiting(error) || STANDBY.equals(error.getSQLState());
    }

    /** Returns whether the statement gave up waiting for a lock, or was the victim of a deadlock. */
    public static boolean isLockConflict(SQLException error) {
        return "55P03".equals(error.getSQLState()) || "40P01".equals(error.getSQLState());
    }

    /** Returns whether a table is locked, missing or forbidden, so that the connection still works for other tables. */
    public static boolean concernsOnlyItsTables(SQLException error) {
        return isLockConflict(error) || String.valueOf(error.getSQLState()).startsWith("42");
    }

    /** Returns the first line of the message without its period. The other lines may quote an actor's state. */
    public static String describe(SQLException error) {
        return String.valueOf(error.getMessage()).lines().findFirst().orElse("").replaceFirst("\\.$", "");
    }

    /**
     * Fails if the server has committed only locally because its wait for a synchronous standby was canceled, which it
     * reports as a mere warning. The next commit without that warning confirms the earlier one too.
     */
    static void requireConfirmed(Statement statement, Connection connection) throws SQLException {
        var ofConnection = connection.getWarnings();
        connection.clearWarnings();
        requireConfirmed(statement.getWarnings());
        requireConfirmed(ofConnection);
    }

    private static void requireConfirmed(@Nullable SQLWarning first) throws SQLException {
        for (var warning = first; warning != null; warning = warning.getNextWarning()) {
            // The text is localized and the SQLSTATE is generic, so only the source file identifies this warning.
            var details = warning instanceof PSQLWarning known ? known.getServerErrorMessage() : null;
            if (details != null && String.valueOf(details.getFile()).endsWith("syncrep.c")) {
                throw new SQLException(
                        "no standby has confirmed the commit: " + warning.getMessage(), "08007", warning);
            }
        }
    }
}
