package dev.casty.benchmarks.fork;

import java.lang.management.ManagementFactory;

/** The heap of this JVM. */
public final class Heap {
    /** What is only weakly held, and what a concurrent cleaner frees, goes with the second or third. */
    private static final int COLLECTIONS = 4;

    private static final long BETWEEN_MILLIS = 100;

    private Heap() {}

    /** The bytes that are in use when the garbage has been collected. */
    public static long used() throws InterruptedException {
        for (int i = 0; i < COLLECTIONS; i++) {
            System.gc();
            Thread.sleep(BETWEEN_MILLIS);
        }
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }
}
