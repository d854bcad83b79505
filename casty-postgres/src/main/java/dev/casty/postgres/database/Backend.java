package dev.casty.postgres.database;

import java.sql.SQLException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Identifies the server process behind a connection, so that another connection can terminate it. Closing the socket is
 * not enough: a backend that waits for a standby, a lock or the rest of a message keeps its slot and its row locks.
 *
 * <p>Behind a pooler, the backend changes with every transaction. Each transaction therefore holds a shared advisory
 * lock, which excludes nothing and only shows the connection's tag in {@code pg_locks}.
 *
 * @param tag the second key of that advisory lock
 * @param pid the process id, or 0 behind a pooler
 * @param started the start time of the process, because process ids are reused
 */
public record Backend(int tag, int pid, String started) {
    /** The first key of the advisory lock: "CAST" in ASCII. */
    static final int LOCK_CLASS = 0x43415354;

    /** How long a client may stay silent in the middle of a transaction. */
    static final String STALL_LIMIT = "10s";

    private static final Logger LOG = LoggerFactory.getLogger(Backend.class);

    /**
     * The last condition finds the stalled transactions of other journal processes. The server's own
     * {@code idle_in_transaction_session_timeout} doesn't apply once the first part of a request has arrived.
     */
    private static final String TERMINATE = """
        WITH tagged AS MATERIALIZED (
            SELECT pid, objid::bigint AS tag FROM pg_locks WHERE locktype = 'advisory' AND classid = %s AND objsubid = 2
        ), victim AS MATERIALIZED (
            SELECT a.pid FROM pg_stat_activity a
            WHERE a.pid <> pg_backend_pid() AND a.datname = current_database() AND (
                (a.pid, a.backend_start) IN (SELECT * FROM unnest(?::integer[], ?::text[]::timestamptz[]))
                OR a.pid IN (SELECT pid FROM tagged WHERE tag = ANY (?::integer[]))
                OR a.pid IN (SELECT pid FROM tagged) AND a.wait_event IN ('ClientRead', 'ClientWrite')
                    AND a.state_change < clock_timestamp() - interval '%s')
        )
        SELECT count(pg_terminate_backend(pid)) FROM victim
        """.formatted(LOCK_CLASS, STALL_LIMIT);

    /**
     * A backend belongs to the user who logged in, so after {@code SET ROLE} a session can neither inspect nor terminate
     * its own. This returns to that user for one transaction, unless only the role may terminate those of other users.
     */
    private static final String USE_LOGIN_ROLE = """
        SELECT set_config('role', 'none', true)
        WHERE pg_has_role(session_user, 'pg_signal_backend', 'USAGE') OR NOT pg_has_role('pg_signal_backend', 'USAGE')
        """;

    /** Reads the session's own process as the login user, because the start time is hidden from another role. */
    static final String IDENTIFY = """
        SELECT pid, coalesce(backend_start::text, 'epoch')
        FROM pg_stat_get_activity((SELECT pg_backend_pid() FROM set_config('role', 'none', true)))
        """;

    private static final int MAX_POLLS = 100;
    private static final long POLL_MILLIS = 10;

    /** Terminates the backends of journal processes that have gone silent in the middle of a transaction. */
    public static void terminateStalled(DatabaseConnection connection) throws SQLException {
        terminate(connection, List.of());
    }

    /** Terminates the given backends and all stalled ones, and waits up to a second for them to exit. */
    static void terminate(DatabaseConnection connection, List<Backend> backends) throws SQLException {
        var pids = backends.stream().mapToInt(Backend::pid).toArray();
        var starts = backends.stream().map(Backend::started).toArray(String[]::new);
        var tags = backends.stream().mapToInt(Backend::tag).toArray();
        DatabaseConnection.Work<Long> signal = () -> {
            connection.execute(USE_LOGIN_ROLE);
            return connection.queryLong(TERMINATE, pids, starts, tags);
        };
        try {
            for (int i = 0; i < MAX_POLLS && connection.inTransaction(signal) > 0; i++) {
                RetryDelays.sleep(POLL_MILLIS);
            }
        } catch (SQLException e) {
            if (!SqlErrorKind.isPermissionDenied(e)) {
                throw e;
            }
            LOG.warn(
                    "The journal can't terminate its abandoned backends, which may keep connection slots and row"
                            + " locks: {}. Grant its user the role pg_signal_backend",
                    SqlErrorKind.describe(e));
        }
    }
}
