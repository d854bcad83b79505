package dev.casty.tests.money;

import java.util.List;
import java.util.Map;

/**
 * What a user sees once the faults of a run have ended, and the oracle that judges it.
 *
 * @param holds the stuck effects, a saga's reason to wait for an operator, and the error of a client's last attempt
 * @param hazards the health warnings about code that may lose or duplicate data
 */
record Observation(
        Ending ending, Map<String, Long> balances, List<String> holds, List<String> hazards, List<String> deadLetters) {
    enum Ending {
        COMPLETED,
        UNDONE,
        UNFINISHED
    }

    /**
     * Requires all of the planned changes or none, so that the sum of money is constant. A program that is held may
     * have money in transit, but must not have paid twice or refunded what it never took.
     */
    Outcome judge(Map<String, Long> plan) {
        boolean isAsPlanned = plan.entrySet().stream()
                .allMatch(each -> isAllowed(balances.getOrDefault(each.getKey(), 0L), each.getValue()));
        if (isAsPlanned && ending != Ending.UNFINISHED) {
            return Outcome.RIGHT;
        }
        if (isAsPlanned && !holds.isEmpty()) {
            return Outcome.HELD;
        }
        return hazards.isEmpty() && deadLetters.isEmpty() ? Outcome.SILENTLY_WRONG : Outcome.REPORTED;
    }

    private boolean isAllowed(long balance, long planned) {
        return switch (ending) {
            case COMPLETED -> balance == planned;
            case UNDONE -> balance == 0;
            case UNFINISHED -> Math.min(0, planned) <= balance && balance <= Math.max(0, planned);
        };
    }
}
