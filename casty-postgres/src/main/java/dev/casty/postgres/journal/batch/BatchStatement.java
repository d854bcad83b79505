package dev.casty.postgres.journal.batch;

/**
 * The general statement that writes a batch, or reports the runs that prevent it. It shares the part that writes the
 * entries with {@link OptimisticWrite}.
 */
public final class BatchStatement {
    /** The runs, with the parameters of {@link RunColumns}. */
    public static final String RUNS = """
        unnest(?::text[], ?::integer[], ?::bigint[], ?::bigint[], ?::boolean[], ?::boolean[], ?::integer[],
            ?::integer[], ?::bytea[], ?::bigint[]) WITH ORDINALITY
            AS g (key, range, expected, sequence, clears, snapshot, entries, pieces, payload, wake, place)
        """;

    /** Adds to each run whether it follows the last entry of its key. */
    private static final String GIVEN = """
        given AS MATERIALIZED (
            SELECT g.*, g.expected = coalesce((
                SELECT CASE WHEN g.expected = 0 AND a.deleted_at IS NOT NULL THEN 0 ELSE a.sequence END
                FROM {actor} a WHERE a.key = g.key), 0) AS fits
            FROM %s
        )\
        """.formatted(RUNS);

    /** The claims whose tokens match. Their ranges are locked until the commit, in order, to avoid deadlocks. */
    private static final String FENCE = """
        , claim AS MATERIALIZED (
            SELECT * FROM unnest(?::integer[], ?::bigint[]) WITH ORDINALITY AS c (range, token, place)
        ), fence AS MATERIALIZED (
            SELECT c.place FROM {fence} f JOIN claim c ON f.range = c.range AND f.token = c.token
            ORDER BY f.range FOR SHARE OF f
        )\
        """;

    private static final String ACTOR = """
            RETURNING 1
        ), accepted AS MATERIALIZED (
            SELECT g.* FROM batch, given g
        ), actor AS (
            INSERT INTO {actor} AS a (key, range, sequence, changed_at, deleted_at, wake_at)
            SELECT g.key, nullif(g.range, -1), g.sequence, now(), CASE WHEN g.entries = 0 THEN now() END,
                timestamptz 'epoch' + nullif(g.wake, 0) * interval '1 millisecond'
            FROM accepted g
            ON CONFLICT (key) DO UPDATE SET sequence = excluded.sequence, changed_at = excluded.changed_at,
                deleted_at = excluded.deleted_at, wake_at = excluded.wake_at
        )\
        """;

    private static final String CLEARED = """
        , cleared AS (
            DELETE FROM {entry} e USING accepted g
            WHERE g.clears AND e.key = ANY (ARRAY [g.key])
                AND (e.key, e.sequence) NOT IN (SELECT key, sequence FROM merged)
            RETURNING 1
        )\
        """;

    /** Appending rewrites the row, so only small rows grow. They also stay below the size that PostgreSQL toasts. */
    private static final int MAX_MERGED_BYTES = 1024;

    /**
     * Writes a small run into the last row of its key, so that a small state takes one row. Changes are appended in the
     * format of {@link Payloads}, and a snapshot replaces the payload. The row keeps its sequence number, which only
     * orders the rows, so the index doesn't change and PostgreSQL can reuse the space without a vacuum.
     */
    private static final String MERGED = """
        , merged AS (
            UPDATE {entry} e SET entries = CASE WHEN g.clears THEN 0 ELSE e.entries END + g.entries,
                snapshot = CASE WHEN g.clears THEN g.snapshot ELSE e.snapshot END,
                payload = CASE WHEN g.clears THEN g.payload ELSE
                    CASE WHEN e.entries = 1 THEN int4send(length(e.payload)) ELSE '' END || e.payload
                    || CASE WHEN g.entries = 1 THEN int4send(length(g.payload)) ELSE '' END || g.payload END
            FROM accepted g
            WHERE g.entries > 0 AND e.ctid = (
                    SELECT l.ctid FROM {entry} l WHERE l.key = g.key ORDER BY l.sequence DESC, l.piece DESC LIMIT 1)
                AND e.pieces = 1 AND e.sequence < g.sequence
                AND CASE WHEN g.clears THEN 0 ELSE length(e.payload) END + length(g.payload) <= %d
            RETURNING e.key, e.sequence
        )\
        """.formatted(MAX_MERGED_BYTES);

    private static final String INSERTED = """
        , inserted AS (
            INSERT INTO {entry} (key, sequence, piece, pieces, snapshot, entries, payload)
            SELECT g.key, g.sequence, 0, g.pieces, g.snapshot, g.entries, g.payload
            FROM accepted g WHERE g.entries > 0 AND g.key NOT IN (SELECT key FROM merged) %s
        )\
        """;

    /** A deleted row may have the same sequence number as the new one, so the deletion must run first. */
    private static final String AFTER_CLEARED = "AND (SELECT count(*) FROM cleared) >= 0";

    private static final String ENTRIES = MERGED + INSERTED.formatted("");
    private static final String CLEARING_ENTRIES = MERGED + CLEARED + INSERTED.formatted(AFTER_CLEARED);

    private static final String RESULT =
            "SELECT EXISTS (SELECT FROM batch), ARRAY (SELECT place::integer FROM given WHERE NOT fits)";

    private BatchStatement() {}

    /** Returns the common table expressions that write the entries of the runs in {@code accepted}. */
    static String entries(boolean clears) {
        return clears ? CLEARING_ENTRIES : ENTRIES;
    }

    /**
     * Returns the SQL.
     *
     * @param claims whether entries belong to ranges
     * @param clears whether the batch has a snapshot or a deletion
     */
    static String of(boolean claims, boolean clears, StateRows states) {
        return String.join(
                "\n",
                "WITH " + GIVEN,
                claims ? FENCE : "",
                ", " + BatchCounter.ADVANCE,
                "AND NOT EXISTS (SELECT FROM given WHERE NOT fits)",
                claims ? "AND (SELECT count(*) FROM fence) = (SELECT count(*) FROM claim)" : "",
                ACTOR,
                entries(clears),
                states.sql(),
                RESULT,
                claims ? ", ARRAY (SELECT place::integer FROM fence)" : ", '{}'::integer[]");
    }
}
