package dev.casty.benchmarks.pools;

import java.util.concurrent.locks.LockSupport;

/** The work that all pools do. */
record Job(long nanos) {
    /** Blocks for the length of the job, and returns the time that this has really taken. */
    long run() {
        if (nanos == 0) {
            return 0;
        }
        long start = System.nanoTime();
        long elapsed = 0;
        while (elapsed < nanos) {
            LockSupport.parkNanos(nanos - elapsed);
            elapsed = System.nanoTime() - start;
        }
        return elapsed;
    }
}
