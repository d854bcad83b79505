package dev.casty.runtime.durable.effects.context;

import dev.casty.Cancellable;
import dev.casty.runtime.actor.event.EventBus;
import dev.casty.runtime.durable.effects.context.FailureTracker.Failing;
import dev.casty.runtime.time.Clock;
import dev.casty.runtime.time.Scheduler;
import dev.casty.telemetry.StuckEffect;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the failing deliveries, replies and reminders of all actors in a system. An effect that has been failing for a
 * minute is stuck, and is reported at growing intervals. Thread-safe; it never calls a {@link FailureTracker} while it
 * holds its own lock.
 */
final class FailureRegistry {
    private static final long STUCK_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final long CHECK_NANOS = TimeUnit.SECONDS.toNanos(5);
    /** The interval between two reports doubles up to about an hour. */
    private static final int MAX_DOUBLINGS = 6;

    private final Clock clock;
    private final Scheduler scheduler;
    private final Executor callbacks;
    private final EventBus events;
    private final HandoverCache<Map<String, Failing>> histories;
    private final Set<FailureTracker> actors = new LinkedHashSet<>();
    private final EvictedFailures evicted = new EvictedFailures();
    /** Changed only by {@link #report}, while {@link #check} is set. */
    private final StuckEffectLog log;

    private @Nullable Cancellable check;
    private boolean isClosed;

    FailureRegistry(Clock clock, Scheduler scheduler, Executor callbacks, EventBus events) {
        this.clock = clock;
        this.scheduler = scheduler;
        this.callbacks = callbacks;
        this.events = events;
        log = new StuckEffectLog(events);
        histories = new HandoverCache<>(clock);
    }

    synchronized void add(FailureTracker failures) {
        actors.add(failures);
        scheduleCheck();
    }

    synchronized void remove(FailureTracker failures) {
        actors.remove(failures);
    }

    void saveHistory(String path, Map<String, Failing> history) {
        histories.put(path, history);
    }

    EvictedFailures evicted() {
        return evicted;
    }

    /** See {@link EvictedFailures}. */
    void keepEvicted(FailureTracker failures, long bytes, long dueNanos) {
        evicted.add(failures, bytes, dueNanos);
        scheduleCheck();
    }

    Map<String, Failing> takeHistory(String path) {
        var history = histories.take(path);
        return history == null ? new HashMap<>() : history;
    }

    /** Returns the stuck effects, oldest first. */
    List<StuckEffect> stuck() {
        long now = clock.nanoTime();
        return snapshot().stream()
                .flatMap(actor -> actor.all().stream()
                        .filter(each -> now - each.attempts().sinceNanos() >= STUCK_NANOS)
                        .map(each -> describe(actor, each, now)))
                .sorted(Comparator.comparing(StuckEffect::age).reversed())
                .toList();
    }

    private synchronized List<FailureTracker> snapshot() {
        var all = new ArrayList<>(actors);
        all.addAll(evicted.all());
        return all;
    }

    private synchronized void scheduleCheck() {
        if (check == null && (!actors.isEmpty() || !evicted.isEmpty() || log.isOpen()) && !isClosed) {
            check = scheduler.schedule(CHECK_NANOS, () -> callbacks.execute(this::report));
        }
    }

    private void report() {
        long now = clock.nanoTime();
        evicted.removeExpired(now);
        for (var actor : snapshot()) {
            for (var each : actor.all()) {
                var effect = describe(actor, each, now);
                log.add(actor.actorClass(), effect);
                if (now - each.attempts().sinceNanos() >= reportAge(each.reports())) {
                    actor.reported(each.subject().key());
                    events.publishStuck(effect);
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
                actor.path(),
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
