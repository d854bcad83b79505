package dev.casty.runtime.durable.effects.context;

import dev.casty.Cancellable;
import dev.casty.runtime.actor.event.EventBus;
import dev.casty.runtime.actor.host.Platform;
import dev.casty.runtime.durable.effects.context.FailureTracker.Failing;
import dev.casty.telemetry.StuckEffect;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the failing deliveries, replies and reminders of all actors in a system. An effect that has been failing for a
 * minute or is parked is stuck, and is reported at growing intervals. Thread-safe; it never calls a {@link FailureTracker} while it
 * holds its own lock.
 */
final class FailureRegistry {
    private static final long STUCK_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final long CHECK_NANOS = TimeUnit.SECONDS.toNanos(5);
    /** The interval between two reports doubles up to about an hour. */
    private static final int MAX_DOUBLINGS = 6;

    private final Platform platform;
    private final EventBus events;
    private final Set<FailureTracker> actors = new LinkedHashSet<>();

    /** The trackers of the activations that have ended, by path. */
    private final Map<String, Retained> retained = new ConcurrentSkipListMap<>();

    private final AtomicLong evictedBytes = new AtomicLong();
    /** Changed only by {@link #report}, while {@link #check} is set. */
    private final StuckEffectLog log;

    private @Nullable Cancellable check;
    private boolean isClosed;

    /** Only an evicted actor has a size. Its effects still count as stuck, because it will return for their retries. */
    private record Retained(FailureTracker failures, long bytes, long expiryNanos) {}

    FailureRegistry(Platform platform, EventBus events) {
        this.platform = platform;
        this.events = events;
        log = new StuckEffectLog(events);
    }

    synchronized void add(FailureTracker failures) {
        actors.add(failures);
        scheduleCheck();
    }

    synchronized void remove(FailureTracker failures) {
        actors.remove(failures);
    }

    /** Keeps the failures of an activation that has ended for its successor, until a time. */
    void retain(FailureTracker failures, long bytes, long expiryNanos) {
        take(failures.path);
        retained.put(failures.path, new Retained(failures, bytes, expiryNanos));
        evictedBytes.addAndGet(bytes);
        scheduleCheck();
    }

    @Nullable
    FailureTracker take(String path) {
        var found = retained.remove(path);
        if (found == null) {
            return null;
        }
        evictedBytes.addAndGet(-found.bytes());
        return found.failures();
    }

    /** Returns the size of the failures of all evicted actors. */
    long evictedBytes() {
        return evictedBytes.get();
    }

    /** Returns the stuck effects, oldest first. */
    List<StuckEffect> stuck() {
        long now = platform.clock().nanoTime();
        return snapshot().stream()
                .flatMap(actor -> actor.all().stream()
                        .filter(each -> each.attempts().isParked()
                                || now - each.attempts().sinceNanos() >= STUCK_NANOS)
                        .map(each -> describe(actor, each, now)))
                .sorted(Comparator.comparing(StuckEffect::age).reversed())
                .toList();
    }

    private synchronized List<FailureTracker> snapshot() {
        var all = new ArrayList<>(actors);
        retained.values().stream().filter(each -> each.bytes() > 0).forEach(each -> all.add(each.failures()));
        return all;
    }

    private synchronized void scheduleCheck() {
        if (check == null && (!actors.isEmpty() || !retained.isEmpty() || log.isOpen()) && !isClosed) {
            check = platform.scheduler()
                    .schedule(CHECK_NANOS, () -> platform.callbacks().execute(this::report));
        }
    }

    private void report() {
        long now = platform.clock().nanoTime();
        retained.forEach((path, each) -> {
            if (now - each.expiryNanos() > 0 && retained.remove(path, each)) {
                evictedBytes.addAndGet(-each.bytes());
            }
        });
        for (var actor : snapshot()) {
            for (var each : actor.all()) {
                var effect = describe(actor, each, now);
                log.add(actor.actorClass, effect);
                if (now - each.attempts().sinceNanos() >= reportAge(each.reports())) {
                    actor.reported(each.subject().key());
                    events.publishStuck(effect, actor.actorClass);
                }
            }
        }
        log.flush(now);
        synchronized (this) {
            check = null;
            scheduleCheck();
        }
    }

    /** Returns the age at which an effect is reported again: 1, 3, 7, 15 minutes, and so on. */
    static long reportAge(int reportsSoFar) {
        int doublings = Math.min(reportsSoFar, MAX_DOUBLINGS);
        return STUCK_NANOS * ((2L << doublings) - 1 + ((long) (reportsSoFar - doublings) << MAX_DOUBLINGS));
    }

    private static StuckEffect describe(FailureTracker actor, Failing effect, long now) {
        return new StuckEffect(
                actor.path,
                effect.subject().receiver(),
                effect.subject().message(),
                effect.attempts().total(),
                Duration.ofNanos(now - effect.attempts().sinceNanos()),
                effect.lastCause());
    }

    synchronized void close() {
        isClosed = true;
        if (check != null) {
            check.cancel();
        }
    }
}
