package dev.casty.runtime.durable.effects.context;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the failures of actors that were evicted while they waited for a retry, so that they are still reported as
 * stuck. Thread-safe.
 *
 * <p>Once the limit is reached, only an actor that has had a place before gets one. Replacing the oldest entries would
 * lose every history, because the actors return in turn. The size thus exceeds the limit by no more than the histories
 * of the actors that were in memory when it was reached.
 */
final class EvictedFailures {
    /** How late a wake-up may be. After that, the actor has presumably moved to another node. */
    private static final long GRACE_NANOS = TimeUnit.MINUTES.toNanos(5);

    private final Map<String, Evicted> byPath = new LinkedHashMap<>();
    private volatile long bytes;

    private record Evicted(FailureTracker failures, long bytes, long dueNanos) {}

    boolean isEmpty() {
        return bytes == 0;
    }

    long bytes() {
        return bytes;
    }

    synchronized void add(FailureTracker failures, long size, long dueNanos) {
        var replaced = byPath.put(failures.path(), new Evicted(failures, size, dueNanos));
        bytes += size - (replaced == null ? 0 : replaced.bytes());
    }

    @Nullable
    FailureTracker take(String path) {
        if (isEmpty()) {
            return null;
        }
        synchronized (this) {
            var found = byPath.remove(path);
            bytes -= found == null ? 0 : found.bytes();
            return found == null ? null : found.failures();
        }
    }

    synchronized List<FailureTracker> all() {
        return byPath.values().stream().map(Evicted::failures).toList();
    }

    synchronized void removeExpired(long nowNanos) {
        byPath.values().removeIf(each -> nowNanos - each.dueNanos() > GRACE_NANOS);
        bytes = byPath.values().stream().mapToLong(Evicted::bytes).sum();
    }
}
