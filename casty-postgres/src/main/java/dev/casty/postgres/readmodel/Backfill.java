package dev.casty.postgres.readmodel;

import dev.casty.journal.JournalException;
import dev.casty.journal.Stored;
import dev.casty.postgres.database.DatabaseConnection;
import dev.casty.postgres.database.SqlErrorKind;
import dev.casty.postgres.journal.query.BatchStateRead;
import dev.casty.postgres.journal.query.CheckedState;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Rewrites rows that are derived from the actors' states, while systems may run. It stores no cursor, so after a kill the
 * pass is repeated, and skips the rows that are done.
 *
 * @param <R> a computed row
 */
final class Backfill<R> {
    /** The SQL timestamp that selects all actors. */
    static final String EVER = "-infinity";

    private static final int ROWS_PER_WRITE = 200;

    /** Rows are written early once they have this much text, of which the driver makes several copies. */
    private static final int CHARS_PER_WRITE = 1 << 20;

    /** Gives way to the journal's writer, which locks rows in another order. */
    private static final String LOCK_TIMEOUT = "SET LOCAL lock_timeout = '50ms'";

    private static final int MAX_TRIES = 400;

    private final DatabaseConnection connection;
    private final Target<R> target;
    private long written;

    /**
     * An actor whose row may be missing or outdated.
     *
     * @param changedAt an SQL timestamp
     * @param seen identifies the version of the row before the state was read, if the target needs that
     */
    record Candidate(String key, String changedAt, @Nullable String seen) {}

    /** A table of derived rows. */
    interface Target<R> {
        /** Computes a row, or returns null to leave the stored one as it is. */
        @Nullable
        R compute(Candidate candidate, Stored state);

        /** Reports an actor whose state is incomplete. Its stored row stays as it is, and the pass continues. */
        default void damaged(Candidate candidate, JournalException cause) {
            LoggerFactory.getLogger(Backfill.class)
                    .warn("A derived row can't be computed, because {}", cause.getMessage());
        }

        long chars(R row);

        /** Writes those rows that no actor has replaced meanwhile, and returns their number. Runs in a transaction. */
        long write(List<R> rows) throws SQLException;

        /** Returns a substitute for a row that the database has refused, or null to skip it. */
        @Nullable
        R refused(R row, SQLException error) throws SQLException;

        /** Returns whether the pass should end before it has seen all candidates. */
        default boolean isDone() {
            return false;
        }
    }

    Backfill(DatabaseConnection connection, Target<R> target) {
        this.connection = connection;
        this.target = target;
    }

    /** Returns the number of rows that were missing, outdated or obsolete. */
    long written() {
        return written;
    }

    void checkEach(List<Candidate> actors) throws SQLException {
        for (int next = 0; next < actors.size() && !target.isDone(); ) {
            next += rewriteLeading(actors.subList(next, Math.min(next + ROWS_PER_WRITE, actors.size())));
        }
    }

    /** Handles as many candidates as fit into memory, and returns their number. */
    private int rewriteLeading(List<Candidate> batch) throws SQLException {
        var states = BatchStateRead.leading(
                connection, batch.stream().map(Candidate::key).toList());
        var rows = new ArrayList<R>();
        long chars = 0;
        for (int at = 0; at < states.size(); at++) {
            var row = compute(batch.get(at), states.get(at));
            if (row != null) {
                rows.add(row);
                chars += target.chars(row);
            }
            if (!rows.isEmpty() && (chars >= CHARS_PER_WRITE || at == states.size() - 1)) {
                write(rows, 1);
                rows.clear();
                chars = 0;
            }
        }
        return states.size();
    }

    private @Nullable R compute(Candidate candidate, CheckedState state) {
        Stored stored;
        try {
            stored = state.stored();
        } catch (JournalException e) {
            target.damaged(candidate, e);
            return null;
        }
        return target.compute(candidate, stored);
    }

    /** Halves a batch that is locked or refused, until only the row at fault is left. */
    private void write(List<R> rows, int tries) throws SQLException {
        try {
            written += connection.inTransaction(() -> {
                connection.execute(LOCK_TIMEOUT);
                return target.write(rows);
            });
        } catch (SQLException e) {
            boolean isLocked = SqlErrorKind.isLockConflict(e);
            if (isLocked ? tries == MAX_TRIES : SqlErrorKind.of(e) != SqlErrorKind.REFUSED) {
                throw e;
            } else if (rows.size() > 1) {
                write(rows.subList(0, rows.size() / 2), 1);
                write(rows.subList(rows.size() / 2, rows.size()), 1);
            } else if (isLocked) {
                write(rows, tries + 1);
            } else {
                var substitute = target.refused(rows.getFirst(), e);
                if (substitute != null) {
                    write(List.of(substitute), 1);
                }
            }
        }
    }
}
