package dev.casty.postgres.journal.batch;

import dev.casty.postgres.database.DatabaseConnection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * The fast path for one change of an actor that has a state, which is the typical batch when a caller waits for each
 * reply. It needs no arrays. If the change doesn't fit, nothing is written, and {@link BatchWrite} finds out why.
 * That includes a deleted key, whose row the purge may remove while this statement runs.
 */
public final class SingleWrite {
    private static final String HEAD = """
        WITH given AS MATERIALIZED (
            SELECT ?::text AS key, ?::bigint AS expected, ?::bigint AS sequence, ?::integer AS entries,
                ?::bytea AS payload, ?::bigint AS wake, false AS clears, false AS snapshot, 1 AS pieces
        ), %s AND EXISTS (SELECT FROM given g WHERE g.expected = (
                SELECT CASE WHEN deleted_at IS NULL THEN sequence END FROM {actor} WHERE key = g.key))
            RETURNING 1
        ), actor AS (
            UPDATE {actor} a SET sequence = g.sequence, changed_at = now(),
                wake_at = timestamptz 'epoch' + nullif(g.wake, 0) * interval '1 millisecond'
            FROM batch, given g WHERE a.key = g.key
        )%s\
        """.formatted(BatchCounter.ADVANCE, BatchStatement.entries(false));

    private static final String TAIL = " SELECT count(*) FROM batch";
    private static final String WRITE = HEAD + TAIL;

    private SingleWrite() {}

    public static boolean canWrite(EntryRun run) {
        return run.claim() == null && !run.clears() && run.expected() > 0 && run.bytes() < PayloadChunks.BYTES / 2;
    }

    /**
     * Returns whether the run was written.
     *
     * @param counter the parameters of {@link BatchCounter#ADVANCE}
     */
    public static boolean execute(DatabaseConnection connection, EntryRun run, StateRows state, List<Object> counter)
            throws SQLException {
        var parameters = new ArrayList<Object>(
                List.of(run.key(), run.expected(), run.sequence(), run.entries(), run.payload(), run.wakeMillis()));
        parameters.addAll(counter);
        state.addParameters(List.of(run), parameters);
        return connection.queryLong(state == StateRows.NONE ? WRITE : HEAD + state.sql() + TAIL, parameters.toArray())
                == 1;
    }
}
