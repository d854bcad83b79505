package dev.casty.tests.workflows;

import dev.casty.saga.SagaStatus;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The state of a run after a quiet period.
 *
 * @param effects the balance or the number of bookings of each leg
 * @param received the steps whose awaited message was handled
 * @param deadLetters the steps whose awaited message is listed as a dead letter
 * @param isReported whether a node's health lists the saga as stuck
 * @param isUnsettled whether it lists a report of the saga, or of an earlier run under its key
 */
record Outcome(
        SagaStatus status,
        Map<String, Integer> effects,
        List<String> received,
        Set<String> deadLetters,
        boolean isReported,
        boolean isUnsettled,
        boolean isOnSecondRelease) {
    /** Doesn't call {@link SagaStatus#needsOperator}, because the checker also runs on releases without that method. */
    boolean needsOperator() {
        return status.reason().startsWith(SagaStatus.NEEDS_OPERATOR);
    }

    boolean hasAll(StepShape step) {
        return step.legs().stream().allMatch(each -> effects.getOrDefault(each, 0) == 1);
    }

    boolean hasNone(StepShape step) {
        return step.legs().stream().allMatch(each -> effects.getOrDefault(each, 0) == 0);
    }
}
