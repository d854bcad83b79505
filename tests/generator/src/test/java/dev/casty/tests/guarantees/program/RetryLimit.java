package dev.casty.tests.guarantees.program;

import java.util.SplittableRandom;

/** The {@code @Retry} limit that the workers of the first release declare for deliveries. */
public enum RetryLimit {
    NONE,
    THREE_ATTEMPTS;

    /** Gives a limit to a sixth of the seeds, at positions that line up with no other choice. */
    static RetryLimit forSeed(long seed) {
        return new SplittableRandom(~seed).nextInt(6) == 0 ? THREE_ATTEMPTS : NONE;
    }
}
