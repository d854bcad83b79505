package dev.casty.postgres.journal.lease;

import dev.casty.journal.JournalException;
import dev.casty.postgres.database.Backend;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.RetryDelays;
import dev.casty.postgres.database.SqlErrorKind;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The processes whose leases conflict with the one that this process wants. No clocks are compared: a process is alive
 * if its row changes while it is being watched.
 */
public final class CompetingWriters {
    private static final long POLL_MILLIS = 50;

    /** How long a process whose connection is gone has to reconnect. */
    static final Duration RECONNECT_GRACE = Duration.ofSeconds(1);

    /** How many seconds an eviction waits for a transaction that has locked the row. */
    private static final int MAX_LOCK_WAITS = 30;

    /** Whether the process of the row {@code w} has a backend, or is behind a pooler that hides it. */
    static final String MAY_BE_CONNECTED = """
        w.backend IS NULL OR EXISTS (
            SELECT FROM pg_stat_activity a
            WHERE a.pid = w.backend AND coalesce(a.backend_start = w.backend_start, true))
        """;

    private static final String OBSERVE =
            "SELECT w.id, split_part(w.name, chr(10), 1), w.session, w.batch, w.seen_at::text, " + MAY_BE_CONNECTED
                    + " FROM {writer} w WHERE w.holder IS NOT NULL AND ";

    private static final String EVICT = """
        UPDATE {writer} SET holder = NULL, session = session + 1 WHERE id = ? AND session = ? AND batch = ?
        """;

    private final DatabaseConnection connection;
    private final String rows;
    private final String problem;
    private final String advice;

    private record Observation(
            long id,
            @Nullable String name,
            long session,
            long heartbeats,
            @Nullable String seenAt,
            boolean mayBeConnected) {
        boolean isSameAs(Observation other) {
            return id == other.id && session == other.session && heartbeats == other.heartbeats;
        }
    }

    /** Watches the rows that match an SQL condition. */
    CompetingWriters(DatabaseConnection connection, String rows) {
        this(
                connection,
                rows,
                "is open already",
                "Stop that process, or give each system its own schema or prefix. To start a new instance while the old"
                        + " one is running, set PostgresJournal.handover(true) or casty.postgres.handover=true in both."
                        + " To run several at once, form a cluster");
    }

    /** Like the other constructor, with the parts of the message about a process that is alive. */
    public CompetingWriters(DatabaseConnection connection, String rows, String problem, String advice) {
        this.connection = connection;
        this.rows = rows;
        this.problem = problem;
        this.advice = advice;
    }

    private List<Observation> observe() throws SQLException {
        return connection.query(
                OBSERVE + rows,
                row -> new Observation(
                        row.getLong(1),
                        row.getString(2),
                        row.getLong(3),
                        row.getLong(4),
                        row.getString(5),
                        row.getBoolean(6)));
    }

    boolean exist() throws SQLException {
        return !observe().isEmpty();
    }

    /** Returns an exception that names a competing process. */
    JournalException conflict() throws SQLException {
        return observe().stream()
                .findFirst()
                .map(this::conflict)
                .orElseGet(() -> new JournalException(
                        "the journal " + connection.tables().describe()
                                + " is open already: another process was starting at the same time. Try again"));
    }

    private JournalException conflict(Observation other) {
        return new JournalException("the journal " + connection.tables().describe() + " " + problem + ": " + other.name
                + " writes to it, and was last seen at " + other.seenAt + ". " + advice);
    }

    /**
     * Waits until the processes have left or have been silent for a whole lease, and evicts the silent ones.
     *
     * @throws JournalException if one of them is alive
     */
    public void awaitAbsence(Duration lease) throws SQLException {
        var first = observe();
        var latest = first;
        long startNanos = System.nanoTime();
        while (!haveExpired(latest, System.nanoTime() - startNanos, lease)) {
            RetryDelays.sleep(POLL_MILLIS);
            latest = observe();
            for (var each : latest) {
                if (first.stream().noneMatch(each::isSameAs)) {
                    throw conflict(each);
                }
            }
        }
        for (var each : latest) {
            // An eviction also fails if the process has released its lease meanwhile.
            if (!evict(each) && observe().stream().anyMatch(still -> still.id == each.id)) {
                throw conflict(each);
            }
        }
    }

    private static boolean haveExpired(List<Observation> others, long waitedNanos, Duration lease) {
        return others.stream()
                .allMatch(each -> waitedNanos > lease.toNanos()
                        || (!each.mayBeConnected && waitedNanos > RECONNECT_GRACE.toNanos()));
    }

    /** The row may still be locked by a transaction that was cut off halfway. */
    private boolean evict(Observation silent) throws SQLException {
        for (int i = 0; i < MAX_LOCK_WAITS; i++) {
            try {
                return connection.inTransaction(() -> {
                    connection.execute("SET LOCAL lock_timeout = '1s'");
                    return connection.update(EVICT, silent.id, silent.session, silent.heartbeats) == 1;
                });
            } catch (SQLException e) {
                if (!SqlErrorKind.isLockConflict(e)) {
                    throw e;
                }
                Backend.terminateStalled(connection);
            }
        }
        return false;
    }

    /** Watches the holder of one row over many calls, without blocking in between. */
    static final class Watch {
        private @Nullable Observation last;
        private long changedNanos;
        private long connectedNanos;
        private boolean hasSeenLife;

        /** Forgets what was seen, because an outage may have kept the holder silent too. */
        void reset() {
            last = null;
        }

        /** Returns whether the row has changed between two calls. */
        boolean hasSeenLife() {
            return hasSeenLife;
        }

        /** Returns whether the holder was evicted, after a lease of silence or a second without a connection. */
        boolean evictIfSilent(CompetingWriters row, Duration lease) throws SQLException {
            var seen = row.observe().stream().findFirst().orElse(null);
            var before = last;
            last = seen;
            long now = System.nanoTime();
            if (seen == null || before == null || !seen.isSameAs(before)) {
                hasSeenLife |= seen != null && before != null;
                changedNanos = now;
                connectedNanos = now;
                return false;
            } else if (seen.mayBeConnected() || before.mayBeConnected()) {
                connectedNanos = now;
            }
            return (now - changedNanos > lease.toNanos() || now - connectedNanos > RECONNECT_GRACE.toNanos())
                    && row.evict(seen);
        }
    }
}
