package dev.casty.runtime.actor.subscription;

import dev.casty.Health;
import dev.casty.runtime.actor.event.EventBus;
import dev.casty.runtime.time.Clock;
import dev.casty.runtime.time.RateLimit;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Reports the subscriptions of one system whose current event has been failing for a minute. Thread-safe. */
public final class StuckEvents {
    private static final long QUIET_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Clock clock;
    private final EventBus events;
    private final RateLimit warnings = new RateLimit(1, Duration.ofMinutes(1));
    private final Map<ActorSubscription, Stuck> stuck = new ConcurrentHashMap<>();

    private record Stuck(String description, long sinceNanos) {}

    public StuckEvents(Clock clock, EventBus events) {
        this.clock = clock;
        this.events = events;
    }

    /** Called whenever a subscription begins to wait for another attempt. */
    void waiting(ActorSubscription subscription, EventInput input, EventAttempts.Failure failure) {
        long now = clock.nanoTime();
        stuck.put(subscription, new Stuck(input.describe(), failure.firstNanos()));
        if (now - failure.firstNanos() >= QUIET_NANOS && warnings.take(now) >= 0) {
            events.warn(
                    StuckEvents.class,
                    "A subscription is stuck: " + input.describe() + " has failed " + failure.count()
                            + " times, and later events wait. Fix the handler, or let it refuse the event");
        }
    }

    void remove(ActorSubscription subscription) {
        if (!stuck.isEmpty()) {
            stuck.remove(subscription);
        }
    }

    public List<Health.Reason> health() {
        long now = clock.nanoTime();
        var old = stuck.values().stream()
                .filter(each -> now - each.sinceNanos >= QUIET_NANOS)
                .sorted(Comparator.comparingLong(Stuck::sinceNanos).thenComparing(Stuck::description))
                .toList();
        return old.stream()
                .limit(1)
                .map(oldest -> Health.Reason.warning(
                        "stuck subscriptions: " + old.size() + ". The oldest waits for " + oldest.description
                                + "; the log has the cause",
                        clock.instant().minusNanos(now - oldest.sinceNanos)))
                .toList();
    }
}
