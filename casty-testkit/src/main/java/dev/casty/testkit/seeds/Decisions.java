package dev.casty.testkit.seeds;

import java.util.BitSet;

/**
 * Numbers the random decisions of a run, and determines whether each stays random or takes its default: oldest step
 * first, no loss and no fault. <em>Choices</em> are the test's own decisions, and <em>events</em> are the simulator's.
 * Not thread-safe.
 */
public final class Decisions {
    private final DecisionMask mask;
    private int choices;
    private int events;
    private final BitSet large = new BitSet();

    /** Creates the decisions of a run in which only those in the mask are random. */
    public Decisions(DecisionMask mask) {
        this.mask = mask;
    }

    /** Returns whether the test's next choice is random. */
    public boolean isNextChoiceRandom() {
        return DecisionMask.contains(mask.choices(), choices++);
    }

    /** Returns the value of the test's next choice: the random value, or 1 or 0 if it has been shrunk. */
    public int choose(int randomValue) {
        int number = choices;
        large.set(number, randomValue > 1);
        return isNextChoiceRandom() ? Math.min(randomValue, mask.small().get(number) ? 1 : randomValue) : 0;
    }

    /** Returns whether the simulator's next decision is random. */
    public boolean isNextEventRandom() {
        return DecisionMask.contains(mask.events(), events++);
    }

    /** Returns the number of choices that the test has made. */
    int choices() {
        return choices;
    }

    /** Returns the choices whose random value was greater than 1. */
    BitSet large() {
        return large;
    }

    /** Returns the number of decisions that the simulator has made. */
    int events() {
        return events;
    }
}
