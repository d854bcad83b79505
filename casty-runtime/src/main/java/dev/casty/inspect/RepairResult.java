package dev.casty.inspect;

import java.util.List;

/**
 * The outcome of a repair. All counts are zero if nothing matched.
 *
 * @param repaired the number of effects or actors to which the action was applied
 * @param skipped the number that no longer needed it, possibly because an interrupted attempt had succeeded
 * @param failed the number for which the action was refused or its outcome is unknown
 * @param problems the first 20 reasons for failures, and for effects that may have been missed
 * @since 0.1.0
 */
public record RepairResult(long repaired, long skipped, long failed, List<String> problems) {
    public RepairResult {
        problems = List.copyOf(problems);
    }

    /** Returns whether nothing has failed or may have been missed. */
    public boolean isComplete() {
        return failed == 0 && problems.isEmpty();
    }
}
