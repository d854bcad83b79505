package dev.casty.tests.guarantees.program;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;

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

    /** Inserts up to three actions before each action of a short program, and fewer in a long one. It adds no waits. */
    Program interleave(Program program, Supplier<Action> added) {
        var actions = new ArrayList<Action>();
        for (var action : program.actions()) {
            for (int left = oneIn(1 + program.actions().size() / 20) ? between(0, 3) : 0; left > 0; left--) {
                actions.add(added.get());
            }
            actions.add(action);
        }
        return program.withActions(List.copyOf(actions));
    }

    /** Inserts consecutive actions at any position. */
    Program insert(Program program, List<Action> scenario) {
        var actions = new ArrayList<>(program.actions());
        actions.addAll(between(0, actions.size()), scenario);
        return program.withActions(List.copyOf(actions));
    }
}
