package dev.casty.tests.replicas;

import dev.casty.testkit.history.Model;
import java.util.ArrayList;
import java.util.List;

/** The sequential specification of a {@link Tally}. */
final class TallyModel implements Model<List<Long>, Record, List<Long>> {
    @Override
    public List<Long> initial() {
        return List.of();
    }

    @Override
    public Step<List<Long>, List<Long>> apply(List<Long> state, Record input) {
        return switch (input) {
            case Tally.AddAndTell(long number) -> {
                var after = new ArrayList<>(state);
                after.add(number);
                yield new Step<>(after, after);
            }
            case Tally.All() -> new Step<>(state, state);
            default -> throw new IllegalArgumentException("not part of the model: " + input);
        };
    }

    /** The list is append-only. */
    @Override
    public boolean mayAnswer(List<Long> state, Record input, List<Long> answer) {
        return answer.size() >= state.size() && answer.subList(0, state.size()).equals(state);
    }
}
