package dev.casty.depth;

import java.util.concurrent.TimeUnit;

/**
 * The seeds of simulations, property tests and fuzz tests.
 *
 * <p>Seeds are consecutive and start at 1. CI adds {@code -Dcasty.seed.offset}, which it derives from the commit, so
 * every commit explores new seeds. {@code -Dcasty.seed} sets the first seed directly. A failure names the options that
 * replay it.
 *
 * <p>A test that needs a particular seed, such as a regression test, uses a literal instead.
 */
public final class Seeds {
    private static final long DEFAULT_FIRST = 1;
    private static final long FIRST = Long.getLong("casty.seed", DEFAULT_FIRST + offset());
    private static final int MIN_SAMPLE = 10;
    private static final long LIMIT_NANOS = TimeUnit.SECONDS.toNanos(Long.getLong("casty.seconds", Long.MAX_VALUE));

    private Seeds() {}

    /** The part of a test that runs with one seed. */
    @FunctionalInterface
    public interface Body {
        void run(long seed) throws Exception;
    }

    /** Returns the first seed of this build. The caller must name it in failure messages. */
    public static long first() {
        return FIRST;
    }

    /**
     * Runs {@code body} with {@code count} consecutive seeds, and at least with one. Stops at the first failure.
     * After the first {@value #MIN_SAMPLE}, {@code -Dcasty.seconds} limits the time in which new ones start.
     *
     * @return the number of seeds that have run, from which any expected totals must be derived
     */
    public static long forEach(long count, Body body) {
        long start = System.nanoTime();
        for (long i = 0; i < Math.max(1, count); i++) {
            if (i >= MIN_SAMPLE && System.nanoTime() - start > LIMIT_NANOS) {
                System.out.println("the time is up after " + i + " of " + count + " seeds");
                return i;
            }
            run(FIRST + i, "1", body);
        }
        return Math.max(1, count);
    }

    /** Runs a test that derives all its steps from one seed. Replaying it therefore requires the same depth. */
    public static void once(Body body) {
        run(FIRST, Depth.chosen(), body);
    }

    /**
     * Runs assertions about a sample of {@code count} seeds as a whole, such as "leadership changed in some run". They
     * show that a test exercises what it claims to. A few arbitrary seeds can miss such a situation by chance, so the
     * assertions apply to the default seeds, which are known, and to any sample of at least {@value #MIN_SAMPLE}.
     */
    public static void checkSample(long count, Runnable assertions) {
        checkSample(count, MIN_SAMPLE, assertions);
    }

    /**
     * Like {@link #checkSample(long, Runnable)}, for assertions that need at least {@code minimum} arbitrary seeds,
     * such as a limit on a high percentile.
     */
    public static void checkSample(long count, long minimum, Runnable assertions) {
        if (FIRST == DEFAULT_FIRST || count >= minimum) {
            once(seed -> assertions.run());
        }
    }

    private static void run(long seed, String depth, Body body) {
        try {
            body.run(seed);
        } catch (Throwable e) {
            throw new AssertionError("Replay with -Dcasty.seed=" + seed + " -Dcasty.depth=" + depth + ": " + e, e);
        }
    }

    private static long offset() {
        var offset = System.getProperty("casty.seed.offset", "0");
        try {
            return Long.parseLong(offset);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("casty.seed.offset must be a number, but was '" + offset + "'", e);
        }
    }
}
