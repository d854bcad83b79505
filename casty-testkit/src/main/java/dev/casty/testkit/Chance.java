package dev.casty.testkit;

import dev.casty.testkit.seeds.Decisions;
import java.time.Duration;
import java.util.Objects;
import java.util.SplittableRandom;

/**
 * A source of reproducible random choices for a test, such as what its clients do and when a fault occurs. The
 * simulation's seed determines the values.
 *
 * <p>When a failing run is shrunk, each choice that the failure doesn't depend on is replaced by the simplest value:
 * {@code false}, zero or the first element. Write the test so that these values mean that nothing unusual happens.
 *
 * @since 0.1.0
 */
public final class Chance {
    private static final int ONE_IN = 4;

    private final SplittableRandom random;
    private final Decisions decisions;

    Chance(SplittableRandom random, Decisions decisions) {
        this.random = random;
        this.decisions = decisions;
    }

    /** Returns {@code true} with a probability of one in four. */
    public boolean sometimes() {
        return upTo(ONE_IN - 1) == ONE_IN - 1;
    }

    /**
     * Returns a number from 0 to {@code most}, inclusive.
     *
     * @throws IllegalArgumentException if {@code most} is negative
     */
    public int upTo(int most) {
        if (most < 0) {
            throw new IllegalArgumentException("most must not be negative, but was " + most);
        }
        return decisions.choose(random.nextInt(most + 1));
    }

    /** Returns a duration from zero to {@code most}, inclusive, in whole milliseconds. */
    public Duration upTo(Duration most) {
        return Duration.ofMillis(upTo(Math.toIntExact(most.toMillis())));
    }

    /** Returns one of the given values, of which there must be at least one. */
    @SafeVarargs
    public final <T> T oneOf(T... choices) {
        return Objects.requireNonNull(choices, "choices")[upTo(choices.length - 1)];
    }
}
