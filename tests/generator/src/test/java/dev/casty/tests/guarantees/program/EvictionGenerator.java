package dev.casty.tests.guarantees.program;

import java.util.List;

/** Changes the memory budget at random points of a program, so that actors are evicted and activations wait. */
final class EvictionGenerator {
    /** From no actor at all, over room for one or two, to room for all. */
    private static final List<Integer> BUDGETS = List.of(1, 1, 6_000, 12_000, 25_000, 1 << 28);

    private EvictionGenerator() {}

    static Program addTo(Program program) {
        var choices = new Choices(program.seed(), Feature.EVICTION);
        var changed = program;
        for (int left = choices.between(1, 5); left > 0; left--) {
            changed = choices.insert(changed, List.of(new Action.Budget(choices.oneOf(BUDGETS))));
        }
        return changed;
    }
}
