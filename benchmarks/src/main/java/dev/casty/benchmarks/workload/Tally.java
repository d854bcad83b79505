package dev.casty.benchmarks.workload;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/** Sums a fixed number of results from actors, and lets a thread wait for the total. Thread-safe. */
public final class Tally {
    private final AtomicLong sum = new AtomicLong();
    private final AtomicLong left;
    private final CompletableFuture<Long> done = new CompletableFuture<>();

    public Tally(long reports) {
        left = new AtomicLong(reports);
    }

    /** Reports one result. */
    public void add(long part) {
        sum.addAndGet(part);
        if (left.decrementAndGet() == 0) {
            done.complete(sum.get());
        }
    }

    /** Waits for the last report and returns the sum. */
    public long await() {
        return done.join();
    }
}
