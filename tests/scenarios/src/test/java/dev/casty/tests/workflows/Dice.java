package dev.casty.tests.workflows;

import java.util.List;
import java.util.SplittableRandom;

/** The random choices of a generator. */
public final class Dice {
    private final SplittableRandom random;

    public Dice(long seed) {
        random = new SplittableRandom(seed).split();
    }

    /** Returns true once in the given number of calls, on average. */
    public boolean oneIn(int calls) {
        return random.nextInt(calls) == 0;
    }

    /** Both bounds are inclusive. */
    public int between(int least, int most) {
        return random.nextInt(least, most + 1);
    }

    public <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Returns a delay whose order of magnitude is uniform, so that it hits commits as well as timeouts. */
    public long millisUpTo(long most) {
        return (long) Math.pow(most, random.nextDouble());
    }
}
