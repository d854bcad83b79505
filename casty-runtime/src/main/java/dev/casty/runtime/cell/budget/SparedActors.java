package dev.casty.runtime.cell.budget;

import dev.casty.Health;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The actors that are evicted only as a last resort, and the warning about such evictions. They may take one and a half
 * times the budget, which is half of the heap by default. Not thread-safe.
 */
final class SparedActors {
    private final SegmentedLru lru = new SegmentedLru();
    private final SortedSet<String> evictedClasses = new TreeSet<>();
    private @Nullable Instant evictingSince;

    void add(Resident resident, long nowNanos) {
        lru.add(resident, nowNanos);
    }

    long bytes() {
        return lru.bytes();
    }

    boolean exceed(long limitBytes) {
        return bytes() - limitBytes > limitBytes / 2;
    }

    /** See {@link SegmentedLru#step}. */
    @Nullable
    Resident step(long limitBytes, long nowNanos) {
        return lru.step(limitBytes, nowNanos);
    }

    /** Notes an eviction, and adds a log line to {@code calls} if it is the first one of its class in this shortage. */
    void evicting(Resident victim, long limitBytes, InstantSource clock, List<Runnable> calls) {
        if (evictingSince == null) {
            evictingSince = clock.instant();
        }
        if (evictedClasses.add(victim.actorClass().getSimpleName())) {
            var text = warning(limitBytes);
            calls.add(() -> LoggerFactory.getLogger(MemoryBudget.class).warn(text));
        }
    }

    /** Ends the warning once the actors fit into the budget itself, so that it doesn't flap. */
    void checkShortage(long limitBytes) {
        if (evictingSince != null && bytes() <= limitBytes) {
            evictingSince = null;
            evictedClasses.clear();
        }
    }

    Optional<Health.Reason> health(long limitBytes) {
        return Optional.ofNullable(evictingSince).map(since -> Health.Reason.warning(warning(limitBytes), since));
    }

    private String warning(long limitBytes) {
        return "actors are passivated before their idle time as a last resort: " + String.join(", ", evictedClasses)
                + ". Actors with an @OnStop hook or an idle time of more than 10 minutes take one and a half times the"
                + " memory budget of " + PinnedActors.sizeText(limitBytes) + ", so their hooks run early and their"
                + " transient fields are lost. Raise the heap or memoryBudget, or shorten their idle time";
    }
}
