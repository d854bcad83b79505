package dev.casty.runtime.durable.effects.context;

import dev.casty.runtime.time.Clock;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * An expiring map of the values that an actor's activation leaves for its successor in the same process. Thread-safe.
 */
public final class SuccessorCache<V> {
    /** Several times the delay after which a stopped actor with pending work is reactivated. */
    private static final long RETENTION_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Clock clock;
    private final SequencedMap<String, Timestamped<V>> values = new LinkedHashMap<>();
    private volatile boolean isEmpty = true;

    private record Timestamped<V>(V value, long sinceNanos) {}

    SuccessorCache(Clock clock) {
        this.clock = clock;
    }

    public synchronized void put(String key, V value) {
        removeExpired();
        values.putLast(key, new Timestamped<>(value, clock.nanoTime()));
        isEmpty = false;
    }

    public boolean isEmpty() {
        return isEmpty;
    }

    /** Removes and returns a value, or returns null. */
    public synchronized @Nullable V take(String key) {
        removeExpired();
        var found = values.remove(key);
        isEmpty = values.isEmpty();
        return found == null ? null : found.value();
    }

    private void removeExpired() {
        long now = clock.nanoTime();
        while (!values.isEmpty() && now - values.firstEntry().getValue().sinceNanos() > RETENTION_NANOS) {
            values.pollFirstEntry();
        }
    }
}
