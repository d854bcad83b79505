package dev.casty.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.testkit.history.Linearizability;
import dev.casty.testkit.history.Model;
import dev.casty.testkit.history.Operation;
import dev.casty.testkit.history.Outcome;
import java.util.HashSet;
import java.util.List;

/**
 * A model of a {@link Turnstile} whose final state is known. The model's state is the number of visitors so far, and
 * only the next visitor of the final state can pass. The search therefore never branches, however many outcomes are
 * unknown.
 */
record Passages(List<Long> all) implements Model<Integer, Long, Integer> {
    private static final int NO_PLACE = 0;

    /** Asserts that each of these visitors passed once, and that their order explains all replies. */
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
