package dev.casty.benchmarks.workload;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongFunction;

/** Keeps many asks in flight from one platform thread, and handles the replies in callbacks. */
final class CallbackAsks {
    private CallbackAsks() {}

    /** Asks each number below {@code size}, {@link Workload#ASKS_IN_FLIGHT} at a time, and sums the replies. */
    static long ask(long size, LongFunction<CompletableFuture<Long>> ask) throws InterruptedException {
        var free = new Semaphore(Workload.ASKS_IN_FLIGHT);
        var sum = new LongAdder();
        for (long i = 0; i < size; i++) {
            free.acquire();
            var _ = ask.apply(i).thenAccept(answer -> {
                sum.add(answer);
                free.release();
            });
        }
        free.acquire(Workload.ASKS_IN_FLIGHT);
        return sum.sum();
    }
}
