package dev.casty.postgres.journal.batch;

import java.util.List;

/**
 * The parts of a statement for runs that change only their {@linkplain RunSql tails}, which is the usual case for small
 * states. They expect the runs in {@code changed}, and leave the table of entries out of the plan.
 */
final class TailUpdate {
    /**
     * A condition for {@link BatchCounter#ADVANCE}: each snapshot replaces a tail that is the whole state, and each change
     * fits into its tail. Checking this during the update would need a rollback, which logs an error and skips event ids.
     */
    static final String SUFFICES = """
        AND true = ALL (
            SELECT (SELECT CASE WHEN g.clears THEN a.tail_snapshot IS NOT NULL
                    ELSE length(a.tail) + length(g.payload) <= %s END
                FROM {actor} a WHERE a.key = g.key AND a.sequence = g.expected)
            FROM changed g)
        """.formatted(RunSql.MAX_APPENDED_BYTES);

    /** Defines {@code accepted}. {@code format} is never run, but makes the statement fail in another table version. */
    static final String SQL =
            """
            , accepted AS (
                UPDATE {actor} a SET sequence = g.sequence, changed_at = now(), wake_at = %s,
                    tail = CASE WHEN g.clears THEN g.payload ELSE %s END,
                    tail_entries = CASE WHEN g.clears THEN g.entries ELSE a.tail_entries + g.entries END,
                    tail_snapshot = CASE WHEN g.clears THEN g.snapshot ELSE a.tail_snapshot END
                FROM changed g
                WHERE EXISTS (SELECT FROM batch) AND a.key = ANY (ARRAY [g.key]) AND a.sequence = g.expected RETURNING 1
            ), format AS (SELECT piece_total FROM {entry})
            """.formatted(RunSql.WAKE_AT, RunSql.join("a.tail", "a.tail_entries", "g.payload", "g.entries"));

    /** With more runs, checking each of them costs as much as the smaller plan saves. */
    private static final int MAX_RUNS = 8;

    private TailUpdate() {}

    static boolean isWorthTrying(List<EntryRun> runs) {
        return !runs.isEmpty() && runs.size() <= MAX_RUNS && runs.stream().allMatch(TailUpdate::maySuffice);
    }

    /** Returns false if the run needs the table of entries whatever is stored, or if it is a deletion. */
    private static boolean maySuffice(EntryRun run) {
        return !run.isDeleted()
                && run.maxJoinedBytes() <= (run.clears() ? RunSql.MAX_STATE_BYTES : RunSql.MAX_APPENDED_BYTES);
    }
}
