package dev.casty.postgres.journal.batch;

/**
 * The fast path for a batch in which every actor already has a state. It looks up each actor once, in the update that
 * changes it. If a sequence number doesn't match, the statement fails, and {@link BatchStatement} finds the culprit.
 */
final class ChangeStatement {
    /** The SQLSTATE of a division by zero, which is how the statement aborts itself. */
    static final String OUT_OF_SEQUENCE = "22012";

    private static final String HEAD = """
        WITH given AS MATERIALIZED (SELECT * FROM %s), %s RETURNING 1
        ), actor AS (
            UPDATE {actor} a SET sequence = g.sequence, changed_at = now(),
                deleted_at = CASE WHEN g.entries = 0 THEN now() END,
                wake_at = timestamptz 'epoch' + nullif(g.wake, 0) * interval '1 millisecond'
            FROM batch, given g WHERE a.key = g.key AND a.sequence = g.expected
            RETURNING 1
        )\
        """.formatted(BatchStatement.RUNS, BatchCounter.ADVANCE);

    private static final String TAIL =
            "SELECT 1 / CASE WHEN (SELECT count(*) FROM actor) = (SELECT count(*) FROM given) THEN 1 ELSE 0 END";

    private ChangeStatement() {}

    /**
     * Returns the SQL.
     *
     * @param clears whether the batch has a snapshot or a deletion
     */
    static String of(boolean clears, StateRows states) {
        return String.join("\n", HEAD, BatchStatement.entries(clears), states.sql(), TAIL);
    }
}
