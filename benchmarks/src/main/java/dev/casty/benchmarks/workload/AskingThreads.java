package dev.casty.benchmarks.workload;

import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import java.util.function.LongUnaryOperator;

/** Drives the workloads in which external threads ask an actor, using the same threads for every peer. */
public final class AskingThreads {
    private AskingThreads() {}

    /**
     * Asks with each number below {@code size}, and returns the sum of the replies.
     *
     * @param ask the blocking ask
     * @param askAsync the asynchronous ask
     */
    public static long run(
            Workload workload, long size, LongUnaryOperator ask, LongFunction<CompletableFuture<Long>> askAsync)
            throws Exception {
        return switch (workload) {
            case ASK_THREAD -> oneByOne(0, size, ask);
            case ASK_VIRTUAL ->
                VirtualThreads.divide(Workload.ASKING_THREADS, size, (first, count) -> oneByOne(first, count, ask));
            case ASK_1000 -> AskWindow.ask(size, askAsync);
            case ASK_CALLBACK -> CallbackAsks.ask(size, askAsync);
            default -> throw new IllegalArgumentException(workload + " has no threads that ask");
        };
    }

    private static long oneByOne(long first, long count, LongUnaryOperator ask) {
        long sum = 0;
        for (long i = first; i < first + count; i++) {
            sum += ask.applyAsLong(i);
        }
        return sum;
    }
}
