package dev.casty.tests.money;

import java.util.List;
import java.util.Map;

/**
 * The results that a user sees once the faults of a run have ended, and the oracle that judges them.
 *
 * @param holds the stuck effects, a saga's reason to wait for an operator, and the error of a client's last attempt
 *  @param hazards the health warnings about code that may lose or duplicate data
 * @param reports what tells an operator that the books may be wrong. For a saga, that is only the final {@code health()}
 * @param isRefusedBeforeCrash whether the run has crashed after a site had refused
 */
record Observation(
        Ending ending,
        Map<String, Long> balances,
        List<String> holds,
        List<String> hazards,
        List<String> reports,
        boolean isRefusedBeforeCrash) {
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
        boolean isRight = switch (ending) {
            case COMPLETED -> balances.equals(plan);
            case UNDONE -> balances.values().stream().allMatch(each -> each == 0);
            case UNFINISHED -> false;
        };
        if (isRight) {
            return Outcome.RIGHT;
        }
        if (!holds.isEmpty() && plan.entrySet().stream().allMatch(this::isWithin)) {
            return Outcome.HELD;
        }
        return reports.isEmpty() ? Outcome.SILENTLY_WRONG : Outcome.REPORTED;
    }

    private boolean isWithin(Map.Entry<String, Long> planned) {
        long balance = balances.getOrDefault(planned.getKey(), 0L);
        return Math.min(0, planned.getValue()) <= balance && balance <= Math.max(0, planned.getValue());
    }
}
