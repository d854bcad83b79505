package dev.casty.dashboard.view;

import dev.casty.dashboard.web.Futures;
import dev.casty.dashboard.web.Response;
import dev.casty.dashboard.web.StatusException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Runs reads that depend on the journal, so that a stalled database neither blocks requests nor lets them pile up. A
 * read that outlasts its request keeps running, and the next identical request takes it over instead of starting
 * another. A page that polls therefore gets the result of a slow read too. Thread-safe.
 */
final class SlowReads<T> {
    private static final int MAX_READS = 64;
    /** A result that no request has collected by then is out of date. */
    private static final Duration RETENTION = Duration.ofSeconds(10);

    private final Map<Object, Read<T>> reads = new HashMap<>();

    private record Read<T>(long startNanos, CompletableFuture<T> result, CompletableFuture<Long> endNanos) {
        boolean isStale(long now) {
            return now - endNanos.getNow(now) > RETENTION.toNanos();
        }
    }

    /**
     * Returns the result of a read.
     *
     * @param key identifies the read among concurrent ones
     * @param timeout counts from the start of the read, so that only the first request waits during a stall
     * @throws StatusException if the read fails or is still running
     */
    T await(Object key, Duration timeout, Supplier<CompletableFuture<T>> source) {
        var read = joinOrStart(key, source);
        if (!Futures.completesWithin(read.result(), timeout.minusNanos(System.nanoTime() - read.startNanos()))) {
            long seconds =
                    Duration.ofNanos(System.nanoTime() - read.startNanos()).toSeconds();
            throw new StatusException(Response.UNAVAILABLE, "the journal has not responded for " + seconds + " s");
        }
        forget(key, read);
        return Futures.result(read.result());
    }

    private synchronized Read<T> joinOrStart(Object key, Supplier<CompletableFuture<T>> source) {
        long now = System.nanoTime();
        reads.values().removeIf(each -> each.isStale(now));
        if (reads.size() >= MAX_READS && !reads.containsKey(key)) {
            throw new StatusException(Response.UNAVAILABLE, "too many requests are waiting for the journal");
        }
        return reads.computeIfAbsent(key, _ -> {
            // A journal may block before it returns its future.
            var result = CompletableFuture.completedFuture(source)
                    .thenComposeAsync(Supplier::get, Thread::startVirtualThread);
            return new Read<>(now, result, result.handle((value, failure) -> System.nanoTime()));
        });
    }

    private synchronized void forget(Object key, Read<T> read) {
        reads.remove(key, read);
    }
}
