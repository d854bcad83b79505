package dev.casty.benchmarks.fork;

import java.lang.management.ManagementFactory;

/** Measures the heap usage of this JVM. */
public final class Heap {
    /** Weakly reachable objects and those freed by a cleaner take two or three collections to disappear. */
    private static final int COLLECTIONS = 4;

    private static final long PAUSE_MILLIS = 100;

    private Heap() {}

    /** Returns the number of bytes in use after garbage collection. */
    public static long used() throws InterruptedException {
        for (int i = 0; i < COLLECTIONS; i++) {
            System.gc();
            Thread.sleep(PAUSE_MILLIS);
        }
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }
}
