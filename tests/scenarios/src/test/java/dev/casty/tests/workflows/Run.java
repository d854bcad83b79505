package dev.casty.tests.workflows;

import java.util.List;

/**
 * The plan for one run of a saga.
 *
 * @param skipped the numbers of the steps whose condition is false
 * @param decision what the operator does if the saga can't go forward
 */
record Run(String id, String key, List<Integer> skipped, List<Trouble> troubles, Decision decision) {
    /** Mirrors {@code Resolve.Action}, because the checker also runs on releases without that class. */
    enum Decision {
        RETRY,
        SKIP,
        UNDO
    }

    boolean needs(StepShape step) {
        return !skipped.contains(step.number());
    }
}
