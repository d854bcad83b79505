package dev.casty.benchmarks.durable;

import dev.casty.benchmarks.workload.AskWindow;
import dev.casty.benchmarks.workload.VirtualThreads;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.LongFunction;

/**
 * The number of threads that ask, and the number of asks that each keeps in flight.
 *
 * @param threads the number of virtual threads, or 0 to ask from the measuring platform thread
 */
record AskConcurrency(int threads, int inFlight) {
    /** One platform thread that waits for each reply before it asks again. */
    static final AskConcurrency SEQUENTIAL = new AskConcurrency(0, 1);

    /** Performs {@code size} asks, divided evenly among the threads. */
    void ask(long size, LongFunction<CompletableFuture<Long>> ask) throws InterruptedException, ExecutionException {
        if (threads == 0) {
            AskWindow.ask(inFlight, size, ask);
            return;
        }
        VirtualThreads.divide(
                threads, size, (first, count) -> AskWindow.ask(inFlight, count, i -> ask.apply(first + i)));
    }
}
