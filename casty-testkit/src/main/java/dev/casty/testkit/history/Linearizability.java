package dev.casty.testkit.history;

import java.util.ArrayList;
import java.util.Collection;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Checks whether a history is linearizable (Herlihy and Wing, TOPLAS 1990): whether, for each key, some sequential
 * order of its operations makes a {@link Model} produce all the observed replies. The order must respect real time, so
 * an operation can't precede one that had already ended when it began. An operation with an unknown outcome may take
 * effect at any point after it began, or never.
 *
 * <p>The checker uses Wing and Gong's search with Lowe's memoization of visited configurations (Lowe, "Testing for
 * linearizability", 2017). The problem is NP-complete, but the search is fast if few operations overlap and the replies
 * reveal much of the state. If the search for a key exceeds the step limit, the key is reported as undecided.
 *
 * @since 0.1.0
 */
public final class Linearizability {
    /** The default limit on the number of model steps per key. */
    public static final long MOST_STEPS = 2_000_000;

    private Linearizability() {}

    /**
     * Checks the operations of each key against the model, with a limit of {@link #MOST_STEPS} per key.
     *
     * @return the result; call {@link Report#orThrow} to fail a test on a violation
     */
    public static <S, I, O> Report check(Collection<Operation<I, O>> operations, Model<S, I, O> model) {
        return check(operations, model, MOST_STEPS);
    }

    /**
     * Like the other overload, with a limit of {@code mostSteps} model steps per key.
     *
     * @return the result; call {@link Report#orThrow} to fail a test on a violation
     */
    public static <S, I, O> Report check(Collection<Operation<I, O>> operations, Model<S, I, O> model, long mostSteps) {
        var byKey =
                operations.stream().collect(Collectors.groupingBy(Operation::key, TreeMap::new, Collectors.toList()));
        long steps = 0;
        var violations = new ArrayList<Report.Violation>();
        var undecided = new ArrayList<String>();
        for (var each : byKey.entrySet()) {
            var search = new LinearizationSearch<>(each.getValue(), model, mostSteps);
            switch (search.run()) {
                case LINEARIZABLE -> {}
                case VIOLATED -> violations.add(new Report.Violation(each.getKey(), search.explanation()));
                case UNDECIDED -> undecided.add(each.getKey());
            }
            steps += search.steps();
        }
        return new Report(byKey.size(), operations.size(), steps, violations, undecided);
    }
}
