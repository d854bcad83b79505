package dev.casty.benchmarks.pools;

import java.util.random.RandomGenerator;

/** The lengths of the jobs. A job blocks instead of computing, so that eight workers need no more than two cores. */
enum JobMix {
    UNEVEN("95% of 0.2 ms, 5% of 20 ms"),
    EMPTY("Empty");

    private static final long SHORT_NANOS = 200_000;
    private static final long LONG_NANOS = 20_000_000;
    private static final int JOBS_PER_LONG_JOB = 20;

    private final String title;

    JobMix(String title) {
        this.title = title;
    }

    String title() {
        return title;
    }

    boolean blocks() {
        return this == UNEVEN;
    }

    long nextNanos(RandomGenerator random) {
        if (!blocks()) {
            return 0;
        }
        return random.nextInt(JOBS_PER_LONG_JOB) == 0 ? LONG_NANOS : SHORT_NANOS;
    }
}
