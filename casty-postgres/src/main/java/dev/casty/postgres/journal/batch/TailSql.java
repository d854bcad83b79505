package dev.casty.postgres.journal.batch;

import dev.casty.postgres.database.TableFormat;

/**
 * Stores the newest entries of an actor in its own row, as the <i>tail</i>, so that a change writes one row. A state
 * consists of its rows in the table of entries, followed by the tail.
 *
 * <ul>
 *   <li>A change is appended to the tail. If that would grow too large, it moves to the table of entries first.
 *   <li>A snapshot replaces the tail, a deletion removes it, and both delete the actor's other rows.
 *   <li>A run that is too large for a tail gets a row of its own.
 * </ul>
 */
final class TailSql extends RunSql {
    /** A whole state may be larger than a tail that grows, because the next snapshot often replaces it. It isn't toasted. */
    static final int MAX_STATE_BYTES = 1_700;

    private static final String IS_LARGE = "length(g.payload) > CASE WHEN g.clears OR g.expected = 0 THEN "
            + MAX_STATE_BYTES + " ELSE " + MAX_APPENDED_BYTES + " END";
    private static final String IS_TAIL = "g.entries > 0 AND NOT " + IS_LARGE;

    /** The columns of a tail that consists of the run alone. */
    private static final String TAIL = "CASE WHEN " + IS_TAIL + " THEN g.payload END";

    private static final String ENTRIES = "CASE WHEN " + IS_TAIL + " THEN g.entries END";
    private static final String SNAPSHOT =
            "CASE WHEN (g.clears OR g.expected = 0) AND " + IS_TAIL + " THEN g.snapshot END";

    private static final String CLEARED = """
        , cleared AS (
            DELETE FROM {entry} e USING accepted g WHERE g.clears AND e.key = ANY (ARRAY [g.key]) RETURNING 1
        )
        """;

    static final RunSql WITHOUT_REQUESTS = new TailSql(TableFormat.TAILS);
    static final RunSql WITH_REQUESTS = new TailSql(TableFormat.REQUESTS);

    private TailSql(TableFormat format) {
        super(format);
    }

    /** All parts of a statement see the same snapshot, so {@code o} is the actor's row before its update. */
    @Override
    String entries(boolean clears) {
        return (clears ? CLEARED : "")
                + """
                , inserted AS (
                    %s
                    SELECT g.key, g.expected, 0, 1, o.tail_snapshot IS TRUE, o.tail_entries, o.tail
                    FROM accepted g
                    CROSS JOIN LATERAL (SELECT * FROM {actor} WHERE key = g.key AND sequence = g.expected OFFSET 0) o
                    WHERE NOT g.clears AND g.appended IS NOT TRUE AND length(o.tail) + length(g.payload) > %s
                    UNION ALL
                    SELECT g.key, g.sequence, 0, g.pieces, g.snapshot, g.entries, g.payload FROM accepted g WHERE %s %s
                )
                """.formatted(insertEntries(), MAX_APPENDED_BYTES, IS_LARGE, clears ? AFTER_CLEARED : "");
    }

    @Override
    String needsEntryRow() {
        return IS_LARGE;
    }

    @Override
    String furtherColumns() {
        return ", tail, tail_entries, tail_snapshot";
    }

    @Override
    String furtherValues() {
        return ", " + TAIL + ", " + ENTRIES + ", " + SNAPSHOT;
    }

    @Override
    String updatedColumns() {
        return assignments("NOT g.clears", "g.payload", "g.entries", TAIL, ENTRIES, SNAPSHOT);
    }

    @Override
    String upsertedColumns() {
        var tail = "excluded.tail";
        var entries = "excluded.tail_entries";
        return assignments("excluded.tail_snapshot IS NULL", tail, entries, tail, entries, "excluded.tail_snapshot");
    }

    /** Appends the run's payload and entry count if it continues the state and fits, or else sets the other values. */
    private static String assignments(
            String continues, String payload, String count, String tail, String entries, String snapshot) {
        var appends = "%s AND length(a.tail) + length(%s) <= %s".formatted(continues, payload, MAX_APPENDED_BYTES);
        return """
            , tail = CASE WHEN %1$s THEN %2$s ELSE %3$s END,
            tail_entries = CASE WHEN %1$s THEN a.tail_entries + %4$s ELSE %5$s END,
            tail_snapshot = CASE WHEN %1$s THEN a.tail_snapshot ELSE %6$s END
            """.formatted(appends, join("a.tail", "a.tail_entries", payload, count), tail, count, entries, snapshot);
    }

    @Override
    String isAppended() {
        return "a.tail_entries > g.entries";
    }
}
