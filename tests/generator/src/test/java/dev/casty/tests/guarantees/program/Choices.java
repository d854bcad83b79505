package dev.casty.tests.guarantees.program;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;

/** The random choices for one feature, which are independent of those for the others. */
final class Choices {
    private final SplittableRandom random;

    Choices(long seed, Feature feature) {
        random = new SplittableRandom(seed * 31 + feature.name().hashCode()).split();
    }

    /** Returns true once in the given number of calls, on average. */
    boolean oneIn(int calls) {
        return random.nextInt(calls) == 0;
    }

    /** Both bounds are inclusive. */
    int between(int least, int most) {
        return random.nextInt(least, most + 1);
    }

    <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    <T> List<T> shuffled(List<T> items) {
        var shuffled = new ArrayList<>(items);
        Collections.shuffle(shuffled, random);
        return List.copyOf(shuffled);
    }

    int node() {
        return random.nextInt(3);
    }

    Action ask(String actor, Command... commands) {
        return new Action.Ask(node(), actor, List.of(commands));
    }

    /** Inserts consecutive actions at any position. */
    Program insert(Program program, List<Action> scenario) {
        var actions = new ArrayList<>(program.actions());
        actions.addAll(between(0, actions.size()), scenario);
        return program.withActions(List.copyOf(actions));
    }
}
