package dev.casty.inspect;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The totals of a bulk migration or its dry run, so far or at the end.
 *
 * @param versions how many states of each version were found, before any of them was migrated
 * @param migrated how many of them were migrated, or would be in a dry run
 * @param failed how many can't be migrated
 * @param problems the first hundred failures with their actors, and anything that made the result incomplete
 * @since 0.1.0
 */
public record MigrationResult(SortedMap<Integer, Long> versions, long migrated, long failed, List<String> problems) {
    /** Copies the collections. */
    public MigrationResult {
        versions = Collections.unmodifiableSortedMap(new TreeMap<>(versions));
        problems = List.copyOf(problems);
    }

    /** Returns whether all states were found and none has failed. */
    public boolean isComplete() {
        return failed == 0 && problems.isEmpty();
    }
}
