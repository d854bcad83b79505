package dev.casty.benchmarks.workload;

import java.util.function.IntConsumer;

/** Generates the numbers that external threads send, and the sums expected for them, identically for every peer. */
public final class Numbers {
    /** The number of distinct values. Their messages are preallocated, so that only the send is measured. */
    public static final int KINDS = 1_024;

    private Numbers() {}

    /**
     * Sends {@code size} numbers from concurrent producer threads, cycling through the values below {@link #KINDS}.
     * Returns when all are sent.
     *
     * @param tell sends the message with the given index
     */
    public static void tell(int producers, long size, IntConsumer tell) throws InterruptedException {
        if (producers == 1) {
            tell(size, tell);
            return;
        }
        var threads = new Thread[producers];
        for (int i = 0; i < producers; i++) {
            threads[i] = Thread.ofPlatform().name("producer-" + i).start(() -> tell(size / producers, tell));
        }
        for (var thread : threads) {
            thread.join();
        }
    }

    private static void tell(long size, IntConsumer tell) {
        for (long i = 0; i < size; i++) {
            tell.accept((int) (i & (KINDS - 1)));
        }
    }

    static long sum(long size) {
        return size / KINDS * (KINDS * (KINDS - 1L) / 2);
    }

    /** Returns the sum of the successors of all numbers below {@code size}. */
    static long answers(long size) {
        return size * (size + 1) / 2;
    }
}
