package dev.casty.benchmarks.workload;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.function.LongBinaryOperator;
import java.util.stream.IntStream;

/** Divides work among virtual threads. */
public final class VirtualThreads {
    private VirtualThreads() {}

    /**
     * Runs the work in equal parts and returns the sum of the results.
     *
     * @param size the number of operations, a multiple of {@code threads}
     * @param work performs one part, given its first index and its length
     */
    public static long divide(int threads, long size, LongBinaryOperator work)
            throws InterruptedException, ExecutionException {
        long part = size / threads;
        try (var executor = Executors.newVirtualThreadPerTaskExecutor()) {
            var all = IntStream.range(0, threads)
                    .mapToObj(i -> executor.submit(() -> work.applyAsLong(i * part, part)))
                    .toList();
            long sum = 0;
            for (var each : all) {
                sum += each.get();
            }
            return sum;
        }
    }
}
