package dev.casty.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.testkit.history.Linearizability;
import dev.casty.testkit.history.Model;
import dev.casty.testkit.history.Operation;
import dev.casty.testkit.history.Outcome;
import java.util.HashSet;
import java.util.List;

/**
 * A model of a {@link Turnstile} whose last state is known. Its state is the number of visitors so far, and only the visitor who is next in
 * that last state can pass. So the search for an order has no choices, however many visitors got no answer.
 */
record Passages(List<Long> all) implements Model<Integer, Long, Integer> {
    private static final int NO_PLACE = 0;

    /** Makes sure that these visitors went through once each, and that their order explains all answers. */
    static void check(List<Operation<Long, Integer>> asks, List<Long> all) {
        var known = new HashSet<>(all);
        assertThat(known).as("visitors, each counted once").hasSameSizeAs(all);
        var happened = asks.stream()
                .filter(each -> each.outcome() instanceof Outcome.Returned || known.contains(each.input()))
                .toList();
        assertThat(happened)
                .filteredOn(each -> each.outcome() instanceof Outcome.Refused)
                .as("visitors who were refused, and went through")
                .isEmpty();
        Linearizability.check(happened, new Passages(all), Long.MAX_VALUE).orThrow();
    }

    @Override
    public Integer initial() {
        return 0;
    }

    @Override
    public Step<Integer, Integer> apply(Integer passed, Long visitor) {
        boolean isNext = passed < all.size() && all.get(passed).equals(visitor);
        return isNext ? Model.step(passed + 1, passed + 1) : Model.step(passed, NO_PLACE);
    }
}
