package dev.casty.benchmarks.workload;

import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** Keeps a sliding window of asks in flight from one thread. */
public final class AskWindow {
    private AskWindow() {}

    /** Asks each number below {@code size}, {@link Workload#ASKS_IN_FLIGHT} at a time, and sums the replies. */
    public static long ask(long size, LongFunction<CompletableFuture<Long>> ask) {
        return ask(Workload.ASKS_IN_FLIGHT, size, ask);
    }

    /** Asks with each number below {@code size}, {@code inFlight} at a time, and returns the sum of the replies. */
    public static long ask(int inFlight, long size, LongFunction<CompletableFuture<Long>> ask) {
        @SuppressWarnings({"unchecked", "rawtypes"})
        @Nullable
        CompletableFuture<Long>[] asked = new CompletableFuture[inFlight];
        long sum = 0;
        for (long i = 0; i < size; i++) {
            int slot = (int) (i % asked.length);
            var oldest = asked[slot];
            if (oldest != null) {
                sum += oldest.join();
            }
            asked[slot] = ask.apply(i);
        }
        for (var rest : asked) {
            if (rest != null) {
                sum += rest.join();
            }
        }
        return sum;
    }
}
