package dev.casty.postgres.journal.batch;

/**
 * The parts of a statement that store runs of entries. They are common table expressions that begin with a comma, and
 * in which {@code g} is a run with the columns of {@link RunColumns}.
 *
 * <p>The newest entries of an actor are in its own row, as the <i>tail</i>, so that a change writes one row. A state
 * consists of its rows in the table of entries, followed by the tail.
 *
 * <ul>
 *   <li>A change is appended to the tail. If that would grow too large, it moves to the table of entries first.
 *   <li>A snapshot replaces the tail, a deletion removes it, and both delete the actor's other rows.
 *   <li>A run that is too large for a tail gets a row of its own.
 * </ul>
 */
public final class RunSql {
    /** Appending rewrites a row, so only small rows grow. They also stay below the size that PostgreSQL toasts. */
    public static final int MAX_APPENDED_BYTES = 1024;

    /** A whole state may be larger than a tail that grows, because the next snapshot often replaces it. It isn't toasted. */
    static final int MAX_STATE_BYTES = 1_700;

    static final String WAKE_AT = "timestamptz 'epoch' + nullif(g.wake, -1) * interval '1 millisecond'";
    private static final String DELETED_AT = "CASE WHEN g.entries = 0 THEN now() END";

    private static final String IS_LARGE = "length(g.payload) > CASE WHEN g.clears OR g.expected = 0 THEN "
            + MAX_STATE_BYTES + " ELSE " + MAX_APPENDED_BYTES + " END";
    private static final String IS_TAIL = "g.entries > 0 AND NOT " + IS_LARGE;

    /** The columns of a tail that consists of the run alone. */
    private static final String TAIL = "CASE WHEN " + IS_TAIL + " THEN g.payload END";

    private static final String ENTRIES = "CASE WHEN " + IS_TAIL + " THEN g.entries END";
    private static final String SNAPSHOT =
            "CASE WHEN (g.clears OR g.expected = 0) AND " + IS_TAIL + " THEN g.snapshot END";

    private static final String INSERT_ENTRIES =
            "INSERT INTO {entry} (key, sequence, piece, piece_total, snapshot, entries, payload)";

    private static final String CLEARED = """
        , cleared AS (
            DELETE FROM {entry} e USING accepted g WHERE g.clears AND e.key = ANY (ARRAY [g.key]) RETURNING 1
        )
        """;

    /** A deleted row may have the same sequence number as a new one, so the deletion must run first. */
    private static final String AFTER_CLEARED = "AND (SELECT count(*) FROM cleared) >= 0";

    private RunSql() {}

    /** Stores the runs in {@code created}, and fails if a key has a row. Defines {@code created_actor}. */
    public static String create() {
        return """
            , created_actor AS (
                %s RETURNING 1
            ), created_entry AS (
                %s
                SELECT g.key, g.sequence, 0, g.pieces, g.snapshot, g.entries, g.payload FROM created g WHERE %s
            )
            """.formatted(insertActors("created g"), INSERT_ENTRIES, IS_LARGE);
    }

    /**
     * Updates the actors whose runs follow their last entry, and defines {@code accepted} as those runs.
     *
     * <p>With a plain equality, a plan that was made for a table of a few rows may scan the whole index, and would keep
     * doing so as the table grows. {@code ANY} leaves the planner no choice but to look up each key.
     */
    static String update(String runs) {
        var tail = assignTail("NOT g.clears", "g.payload", "g.entries", TAIL, ENTRIES, SNAPSHOT);
        return """
            , accepted AS (
                UPDATE {actor} a SET sequence = g.sequence, changed_at = now(), deleted_at = %s, wake_at = %s%s
                FROM %s g WHERE a.key = ANY (ARRAY [g.key]) AND a.sequence = g.expected
                RETURNING g.key, g.expected, g.sequence, g.clears, g.snapshot, g.entries, g.pieces, g.payload,
                    a.tail_entries > g.entries AS appended
            )
            """.formatted(DELETED_AT, WAKE_AT, tail, runs);
    }

    /**
     * Inserts or updates the actors of the runs that a {@code FROM} clause selects, and defines {@code accepted} as the
     * runs in {@code given} that were stored. {@code IS TRUE} keeps that lookup a hash table instead of a nested loop.
     *
     * @param condition what an existing row {@code a} must satisfy
     */
    static String upsert(String from, String condition) {
        var payload = "excluded.tail";
        var count = "excluded.tail_entries";
        var tail =
                assignTail("excluded.tail_snapshot IS NULL", payload, count, payload, count, "excluded.tail_snapshot");
        return """
            , actor AS (
                %s
                ON CONFLICT (key) DO UPDATE SET sequence = excluded.sequence, changed_at = excluded.changed_at,
                    deleted_at = excluded.deleted_at, wake_at = excluded.wake_at%s
                WHERE %s RETURNING a.key
            ), accepted AS MATERIALIZED (
                SELECT g.*, false AS appended FROM given g WHERE (g.key IN (SELECT key FROM actor)) IS TRUE
            )
            """.formatted(insertActors(from), tail, condition);
    }

    /**
     * Writes what the runs in {@code accepted} change in the table of entries. All parts of a statement see the same
     * snapshot, so {@code o} is the actor's row before its update.
     *
     * @param clears whether there may be a snapshot or a deletion among them
     */
    static String entries(boolean clears) {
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
                """.formatted(INSERT_ENTRIES, MAX_APPENDED_BYTES, IS_LARGE, clears ? AFTER_CLEARED : "");
    }

    private static String insertActors(String from) {
        return """
            INSERT INTO {actor} AS a (key, range, sequence, changed_at, deleted_at, wake_at, tail, tail_entries, tail_snapshot)
            SELECT g.key, nullif(g.range, -1), g.sequence, now(), %s, %s, %s, %s, %s FROM %s
            """.formatted(DELETED_AT, WAKE_AT, TAIL, ENTRIES, SNAPSHOT, from);
    }

    /** Appends the run's payload and entry count if it continues the state and fits, or else sets the other values. */
    private static String assignTail(
            String continues, String payload, String count, String tail, String entries, String snapshot) {
        var appends = "%s AND length(a.tail) + length(%s) <= %s".formatted(continues, payload, MAX_APPENDED_BYTES);
        return """
            , tail = CASE WHEN %1$s THEN %2$s ELSE %3$s END,
            tail_entries = CASE WHEN %1$s THEN a.tail_entries + %4$s ELSE %5$s END,
            tail_snapshot = CASE WHEN %1$s THEN a.tail_snapshot ELSE %6$s END
            """.formatted(appends, join("a.tail", "a.tail_entries", payload, count), tail, count, entries, snapshot);
    }

    /** Returns an expression that joins two values in the format of {@link Payloads}, given their entry counts. */
    static String join(String first, String firstEntries, String second, String secondEntries) {
        var withLengths = "CASE WHEN %2$s = 1 THEN int4send(length(%1$s)) || %1$s ELSE %1$s END";
        return withLengths.formatted(first, firstEntries) + " || " + withLengths.formatted(second, secondEntries);
    }
}
