package dev.casty.postgres.readmodel;

import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.IdentitySequence;
import dev.casty.postgres.database.SqlErrorKind;
import dev.casty.runtime.storage.readmodel.Suspension;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks that the event log, its sequence, the projections' positions and the actors' states belong together, which a move or a
 * partial restore can break. It runs on each new connection of the writer, which can't outlive a move, and periodically, because
 * tables can also be restored in place.
 *
 * <p>To compare the log with the states, one statement stores the id of the newest event in two places: the retention table,
 * which is restored with the log, and the writer table, which is restored with the states. These checkpoints differ only if the
 * tables are from different times. No transaction ids or clocks are involved, so the result survives any kind of copy.
 */
public record LogReconciliation(DatabaseConnection connection) {
    private static final Logger LOG = LoggerFactory.getLogger(LogReconciliation.class);

    /** The retention may have emptied the log, so the positions count too. */
    private static final IdentitySequence SEQUENCE = new IdentitySequence(
            "event",
            "id",
            "greatest(0, (SELECT max(id) FROM {event}), (SELECT max(greatest(position, target)) FROM {projection}),"
                    + " (SELECT max(checked_to) FROM {retention}))",
            "(emitted_at, hash, emitter, emitter_type, position, type, signature, payload)"
                    + " VALUES (now(), 0, '', '', '0', '', '', '')");

    /** An event got a used id if the retention had passed that id, or if it is younger than the last event of the log. */
    private static final String SKIPPING = """
        SELECT DISTINCT p.name
        FROM (SELECT id, emitted_at, emitter_type FROM {event} WHERE id <= ? ORDER BY id DESC LIMIT 10000) e
        JOIN {projection} p ON e.emitter_type = ANY (p.emitters) AND e.id <= p.position
        WHERE e.id <= (SELECT checked_to FROM {retention} r WHERE r.emitter_type = e.emitter_type)
            OR e.emitted_at > (SELECT emitted_at FROM {event} ORDER BY id DESC LIMIT 1)
        """;

    /** These positions have outlived their log, so the projections have applied events that no longer exist. */
    private static final String BEYOND_THE_LOG = """
        SELECT DISTINCT name FROM {projection}
        WHERE position > greatest(0, (SELECT max(id) FROM {event}), (SELECT max(checked_to) FROM {retention}))
        """;

    private static final long NONE = -1;
    private static final String IN_LOG = "emitter_type = '(checkpoint)'";

    private static final String READ = """
        SELECT coalesce((SELECT checked_to FROM {retention} WHERE %s), -1),
            coalesce((SELECT session FROM {writer} WHERE id = -3), -1), (SELECT coalesce(max(id), 0) FROM {event})
        """.formatted(IN_LOG);

    private static final String WRITE = """
        WITH log AS (
            INSERT INTO {retention} AS r (emitter_type, checked_to) VALUES ('(checkpoint)', ?)
            ON CONFLICT (emitter_type) DO UPDATE SET checked_to = greatest(r.checked_to, excluded.checked_to) RETURNING checked_to
        )
        INSERT INTO {writer} (id, name, session) SELECT -3, 'event log checkpoint', checked_to FROM log
        ON CONFLICT (id) DO UPDATE SET session = excluded.session
        """;

    private record Checkpoints(long ofLog, long ofStates, long end) {
        static Checkpoints read(ResultSet row) throws SQLException {
            return new Checkpoints(row.getLong(1), row.getLong(2), row.getLong(3));
        }
    }

    /** Repairs what it can before a writer uses the connection, and fails if new events would make things worse. */
    public static void require(DatabaseConnection connection) throws SQLException {
        SEQUENCE.pin(connection);
        var problem = new LogReconciliation(connection).run(true);
        if (problem.isPresent()) {
            throw SqlErrorKind.otherDatabase(problem.get());
        }
    }

    /** Returns the problem that can't be repaired, with its remedy. */
    Optional<String> run(boolean mayProbe) throws SQLException {
        var problem = checkSequence(mayProbe);
        return problem.isPresent() ? problem : checkStates();
    }

    Optional<String> checkSequence(boolean mayProbe) throws SQLException {
        return SEQUENCE.reconcile(connection, mayProbe, last -> {
            suspend(Suspension.SKIPPED_EVENTS, SKIPPING, last);
            suspend(Suspension.PARTIAL_RESTORE, BEYOND_THE_LOG);
        });
    }

    private Optional<String> checkStates() throws SQLException {
        var found = connection.queryOne(READ, Checkpoints::read);
        long shared = Math.max(0, found.ofStates());
        if (found.ofLog() > found.ofStates()) {
            if (found.end() > shared) {
                return Optional.of(newerLog(shared));
            }
            suspend(Suspension.PARTIAL_RESTORE, "SELECT DISTINCT name FROM {projection} WHERE position > ?", shared);
        } else if (found.ofLog() < found.ofStates()) {
            LOG.warn(
                    "The event log {} was replaced or restored without the actors' states, so it may lack some of"
                            + " their events",
                    connection.tables().name("event"));
            if (found.ofLog() != NONE) {
                suspend(Suspension.PARTIAL_RESTORE, "SELECT DISTINCT name FROM {projection}");
            }
        }
        if (found.ofLog() != found.ofStates() || found.ofLog() < found.end()) {
            connection.update(WRITE, found.end());
        }
        return Optional.empty();
    }

    private String newerLog(long shared) {
        return connection
                .tables()
                .expand("the event log is newer than the actors' states, which were probably restored"
                        + " without it, so its events after the id " + shared
                        + " may have been undone. Restore all tables from one"
                        + " backup, or delete these events: DELETE FROM {event} WHERE id > " + shared
                        + ". To keep any of them, also"
                        + " run DELETE FROM {retention} WHERE " + IN_LOG + ", and then rebuild the projections");
    }

    private void suspend(Suspension reason, String names, Object... parameters) throws SQLException {
        for (var each : connection.queryStrings(names, parameters)) {
            new ProjectionRegistry(connection).suspend(each, reason);
            LOG.error("In {}, {}", connection.tables().describe(), reason.describe(each));
        }
    }
}
