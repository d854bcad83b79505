package dev.casty.tests.transactions.contention;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks strict serializability by replaying a history one operation at a time. The versions determine the order of conflicting operations,
 * so the replay never has to backtrack.
 */
final class SerialOrder {
    static final long NEVER = Long.MAX_VALUE;

    private final Map<Integer, Access> purses = new TreeMap<>();

    /** The number of remaining operations that have found each state. */
    private final Map<Access, Integer> observers = new HashMap<>();

    /**
     * An operation that has taken effect or given an answer.
     *
     * @param accesses at most one for each purse
     */
    record Operation(String name, long began, long ended, List<Access> accesses) {}

    private SerialOrder() {}

    static void check(List<Operation> history) {
        new SerialOrder().replay(history);
    }

    private void replay(List<Operation> history) {
        history.forEach(
                operation -> operation.accesses().forEach(each -> observers.merge(each.asRead(), 1, Integer::sum)));
        var later = new ArrayDeque<>(history.stream()
                .sorted(Comparator.comparingLong(Operation::began))
                .toList());
        var concurrent = new ArrayList<Operation>();
        while (!later.isEmpty() || !concurrent.isEmpty()) {
            while (!later.isEmpty()
                    && concurrent.stream()
                            .allMatch(each -> each.ended() >= later.element().began())) {
                concurrent.add(later.remove());
            }
            var next = concurrent.stream()
                    .filter(each -> each.accesses().stream().allMatch(this::isPossible))
                    .findFirst()
                    .orElseThrow(() ->
                            new AssertionError("the history is not strictly serializable: after " + purses.values()
                                    + " (purse/version/balance/cents), none of these can be next: " + concurrent));
            concurrent.remove(next);
            next.accesses().forEach(this::apply);
        }
    }

    private boolean isPossible(Access access) {
        var state = purses.computeIfAbsent(access.purse(), purse -> new Access(purse, 0, 0, 0));
        return state.equals(access.asRead()) && (!access.isWrite() || observers.getOrDefault(state, 0) == 1);
    }

    private void apply(Access access) {
        observers.merge(access.asRead(), -1, Integer::sum);
        if (access.isWrite()) {
            purses.put(access.purse(), access.result());
        }
    }
}
