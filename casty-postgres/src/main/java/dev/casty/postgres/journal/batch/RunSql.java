package dev.casty.postgres.journal.batch;

import dev.casty.postgres.database.TableFormat;

/**
 * The parts of a statement that store runs of entries in one {@link TableFormat}. They are common table expressions
 * that begin with a comma, and in which {@code g} is a run with the columns of {@link RunColumns}.
 */
public abstract sealed class RunSql permits EntryRowSql, TailSql {
    private static final String DELETED_AT = "CASE WHEN g.entries = 0 THEN now() END";
    static final String WAKE_AT = "timestamptz 'epoch' + nullif(g.wake, -1) * interval '1 millisecond'";

    /** Appending rewrites a row, so only small rows grow. They also stay below the size that PostgreSQL toasts. */
    public static final int MAX_APPENDED_BYTES = 1024;

    /** A deleted row may have the same sequence number as a new one, so the deletion must run first. */
    static final String AFTER_CLEARED = "AND (SELECT count(*) FROM cleared) >= 0";

    private final TableFormat format;

    RunSql(TableFormat format) {
        this.format = format;
    }

    public static RunSql of(TableFormat format) {
        return switch (format) {
            case ENTRY_ROWS -> EntryRowSql.INSTANCE;
            case TAILS -> TailSql.WITHOUT_REQUESTS;
            case REQUESTS -> TailSql.WITH_REQUESTS;
        };
    }

    /** Stores the runs in {@code created}, and fails if a key has a row. Defines {@code created_actor}. */
    public String create() {
        return """
            , created_actor AS (
                %s RETURNING 1
            ), created_entry AS (
                %s
                SELECT g.key, g.sequence, 0, g.pieces, g.snapshot, g.entries, g.payload FROM created g WHERE %s
            )
            """.formatted(insertActors("created g"), insertEntries(), needsEntryRow());
    }

    /**
     * Updates the actors whose runs follow their last entry, and defines {@code accepted} as those runs.
     *
     * <p>With a plain equality, a plan that was made for a table of a few rows may scan the whole index, and would keep
     * doing so as the table grows. {@code ANY} leaves the planner no choice but to look up each key.
     */
    String update(String runs) {
        return """
            , accepted AS (
                UPDATE {actor} a SET sequence = g.sequence, changed_at = now(), deleted_at = %s, wake_at = %s%s
                FROM %s g WHERE a.key = ANY (ARRAY [g.key]) AND a.sequence = g.expected
                RETURNING g.key, g.expected, g.sequence, g.clears, g.snapshot, g.entries, g.pieces, g.payload,
                    %s AS appended
            )
            """.formatted(DELETED_AT, WAKE_AT, updatedColumns(), runs, isAppended());
    }

    /**
     * Inserts or updates the actors of the runs that a {@code FROM} clause selects, and defines {@code accepted} as the
     * runs in {@code given} that were stored. {@code IS TRUE} keeps that lookup a hash table instead of a nested loop.
     *
     * @param condition what an existing row {@code a} must satisfy
     */
    String upsert(String from, String condition) {
        return """
            , actor AS (
                %s
                ON CONFLICT (key) DO UPDATE SET sequence = excluded.sequence, changed_at = excluded.changed_at,
                    deleted_at = excluded.deleted_at, wake_at = excluded.wake_at%s
                WHERE %s RETURNING a.key
            ), accepted AS MATERIALIZED (
                SELECT g.*, false AS appended FROM given g WHERE (g.key IN (SELECT key FROM actor)) IS TRUE
            )
            """.formatted(insertActors(from), upsertedColumns(), condition);
    }

    private String insertActors(String from) {
        return """
            INSERT INTO {actor} AS a (key, range, sequence, changed_at, deleted_at, wake_at%s)
            SELECT g.key, nullif(g.range, -1), g.sequence, now(), %s, %s%s FROM %s
            """.formatted(furtherColumns(), DELETED_AT, WAKE_AT, furtherValues(), from);
    }

    /** Returns the beginning of an insert. It names the column by which a statement for the wrong format fails. */
    String insertEntries() {
        return "INSERT INTO {entry} (key, sequence, piece, " + format.piecesColumn() + ", snapshot, entries, payload)";
    }

    /** Returns an expression that joins two values in the format of {@link Payloads}, given their entry counts. */
    static String join(String first, String firstEntries, String second, String secondEntries) {
        var withLengths = "CASE WHEN %2$s = 1 THEN int4send(length(%1$s)) || %1$s ELSE %1$s END";
        return withLengths.formatted(first, firstEntries) + " || " + withLengths.formatted(second, secondEntries);
    }

    /**
     * Writes what the runs in {@code accepted} change in the table of entries.
     *
     * @param clears whether there may be a snapshot or a deletion among them
     */
    abstract String entries(boolean clears);

    /** Returns the condition under which the first run of a key is stored in the table of entries. */
    abstract String needsEntryRow();

    /** Returns the columns that this format adds to an actor's row, each after a comma. */
    abstract String furtherColumns();

    /** Returns the values of {@link #furtherColumns} for a new row. */
    abstract String furtherValues();

    /** Returns the assignments to {@link #furtherColumns} in an update. */
    abstract String updatedColumns();

    /** Returns the assignments to {@link #furtherColumns} after a conflict with an existing row. */
    abstract String upsertedColumns();

    /** Returns a condition on the updated row {@code a} which proves that the run was appended to its tail. */
    abstract String isAppended();
}
