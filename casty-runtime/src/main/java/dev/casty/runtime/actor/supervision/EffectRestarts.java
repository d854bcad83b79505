package dev.casty.runtime.actor.supervision;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * Decides which failures of its effects restart an actor that has work to lose. An effect's first failure does. Its later
 * attempts are rolled back in place, so that one bad message doesn't keep ending the actor's timers and children. A new
 * instance may still be what it needs, so a restart follows after 1, 4 and 16 minutes, and then every hour. Not thread-safe.
 */
public final class EffectRestarts {
    private static final long FIRST_INTERVAL_NANOS = Duration.ofMinutes(1).toNanos();
    private static final long MAX_INTERVAL_NANOS = Duration.ofHours(1).toNanos();
    private static final int GROWTH = 4;

    /** An effect that has not failed for this long is forgotten. It exceeds every default backoff. */
    private static final long RETENTION_NANOS = Duration.ofMinutes(30).toNanos();

    /** While this many effects are failing, further ones count as later attempts. */
    private static final int MAX_EFFECTS = 1_024;

    /** The time of each effect's last failure, least recent first. */
    private final SequencedMap<String, Long> failing = new LinkedHashMap<>();

    private long intervalNanos = FIRST_INTERVAL_NANOS;
    private long nextRestartNanos;

    /** Records a failure, and returns whether it should restart the actor. */
    public boolean needsRestart(String effect, long nowNanos) {
        while (!failing.isEmpty() && nowNanos - failing.firstEntry().getValue() > RETENTION_NANOS) {
            failing.pollFirstEntry();
        }
        if (failing.containsKey(effect)) {
            failing.putLast(effect, nowNanos);
        }
        return isFirstFailure(effect) || nowNanos - nextRestartNanos >= 0;
    }

    private boolean isFirstFailure(String effect) {
        return !failing.containsKey(effect) && failing.size() < MAX_EFFECTS;
    }

    /** Records that supervision has restarted the actor for this effect. A restart ahead of the schedule doesn't change it. */
    public void restarted(String effect, long nowNanos) {
        if (isFirstFailure(effect)) {
            intervalNanos = failing.isEmpty() ? FIRST_INTERVAL_NANOS : intervalNanos;
            failing.put(effect, nowNanos);
        } else if (nowNanos - nextRestartNanos < 0) {
            return;
        } else {
            intervalNanos = Math.min(intervalNanos * GROWTH, MAX_INTERVAL_NANOS);
        }
        nextRestartNanos = nowNanos + intervalNanos;
    }
}
