package dev.casty.runtime.actor.behavior;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * Remembers the keyed actors that have just stopped without getting past their first message, which then starts them again. It
 * belongs to the system, because in a cluster the next incarnation has a new cell. Thread-safe.
 */
public final class StalledStops {
    /** The next incarnation starts at once, unless it does so on another node. */
    private static final long RETENTION_NANOS = Duration.ofMinutes(1).toNanos();

    private final SequencedMap<String, Long> stopNanos = new LinkedHashMap<>();

    public synchronized void add(String path, long nowNanos) {
        dropExpired(nowNanos);
        stopNanos.putLast(path, nowNanos);
    }

    /** Returns whether the actor has stopped in that way, and forgets it. */
    public synchronized boolean take(String path, long nowNanos) {
        dropExpired(nowNanos);
        return stopNanos.remove(path) != null;
    }

    private void dropExpired(long nowNanos) {
        while (!stopNanos.isEmpty() && nowNanos - stopNanos.firstEntry().getValue() > RETENTION_NANOS) {
            stopNanos.pollFirstEntry();
        }
    }
}
