package dev.casty.postgres.journal.batch;

import dev.casty.postgres.database.TableFormat;

/** Stores all entries in the table of entries, where earlier releases look for them. A change writes two rows. */
final class EntryRowSql extends RunSql {
    /**
     * Writes a small run into the last row of its key, so that a small state takes one row. Changes are appended, and a
     * snapshot replaces the payload. The row keeps its sequence number, which only orders the rows, so the index
     * doesn't change and PostgreSQL can reuse the space without a vacuum.
     */
    private static final String MERGED =
            """
            , merged AS (
                UPDATE {entry} e SET entries = CASE WHEN g.clears THEN 0 ELSE e.entries END + g.entries,
                    snapshot = CASE WHEN g.clears THEN g.snapshot ELSE e.snapshot END,
                    payload = CASE WHEN g.clears THEN g.payload ELSE %s END
                FROM accepted g
                WHERE g.entries > 0 AND e.ctid = (
                        SELECT l.ctid FROM {entry} l WHERE l.key = g.key ORDER BY l.sequence DESC, l.piece DESC LIMIT 1)
                    AND e.pieces = 1 AND e.sequence < g.sequence
                    AND CASE WHEN g.clears THEN 0 ELSE length(e.payload) END + length(g.payload) <= %s
                RETURNING e.key, e.sequence
            )
            """.formatted(join("e.payload", "e.entries", "g.payload", "g.entries"), MAX_APPENDED_BYTES);

    private static final String CLEARED = """
        , cleared AS (
            DELETE FROM {entry} e USING accepted g
            WHERE g.clears AND e.key = ANY (ARRAY [g.key])
                AND (e.key, e.sequence) NOT IN (SELECT key, sequence FROM merged)
            RETURNING 1
        )
        """;

    static final RunSql INSTANCE = new EntryRowSql();

    private EntryRowSql() {
        super(TableFormat.ENTRY_ROWS);
    }

    @Override
    String entries(boolean clears) {
        return MERGED + (clears ? CLEARED : "") + """
            , inserted AS (
                %s
                SELECT g.key, g.sequence, 0, g.pieces, g.snapshot, g.entries, g.payload
                FROM accepted g WHERE g.entries > 0 AND g.key NOT IN (SELECT key FROM merged) %s
            )
            """.formatted(insertEntries(), clears ? AFTER_CLEARED : "");
    }

    @Override
    String needsEntryRow() {
        return "g.entries > 0";
    }

    @Override
    String furtherColumns() {
        return "";
    }

    @Override
    String furtherValues() {
        return "";
    }

    @Override
    String updatedColumns() {
        return "";
    }

    @Override
    String upsertedColumns() {
        return "";
    }

    @Override
    String isAppended() {
        return "false";
    }
}
