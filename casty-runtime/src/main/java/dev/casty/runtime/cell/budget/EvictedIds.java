package dev.casty.runtime.cell.budget;

import static dev.casty.runtime.cell.budget.PinnedActors.sizeText;

import dev.casty.Health;
import dev.casty.runtime.time.Clock;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Warns when the ids of {@code once} requests no longer fit into memory. Without a table of requests, they are part of an actor's state, and
 * are read again with each activation. That counts as thrashing if the ids that are evicted within a minute exceed the whole
 * budget. Not thread-safe.
 */
final class EvictedIds {
    private static final long WINDOW_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Clock clock;
    private final Map<Class<?>, Long> bytesByClass = new HashMap<>();
    private long totalBytes;
    private long windowStartNanos;
    private long exceededNanos;
    private Health.@Nullable Reason warning;

    EvictedIds(Clock clock) {
        this.clock = clock;
    }

    /** Counts the ids of an evicted actor, and adds a log line to {@code calls} when a shortage begins. */
    void add(Class<?> actorClass, long bytes, long limitBytes, List<Runnable> calls) {
        long now = clock.nanoTime();
        if (bytesByClass.isEmpty() || now - windowStartNanos > WINDOW_NANOS) {
            bytesByClass.clear();
            totalBytes = 0;
            windowStartNanos = now;
        }
        bytesByClass.merge(actorClass, bytes, Long::sum);
        totalBytes += bytes;
        if (totalBytes > limitBytes) {
            if (health().isEmpty()) {
                var text = describe(limitBytes);
                warning = Health.Reason.warning(text, clock.instant());
                calls.add(() -> LoggerFactory.getLogger(MemoryBudget.class).warn(text));
            }
            exceededNanos = now;
        }
    }

    /** The warning outlasts the next window, which may need all of its time to exceed the budget again. */
    Optional<Health.Reason> health() {
        return Optional.ofNullable(warning).filter(_ -> clock.nanoTime() - exceededNanos <= 2 * WINDOW_NANOS);
    }

    private String describe(long limitBytes) {
        var largest = bytesByClass.entrySet().stream()
                .max(Map.Entry.<Class<?>, Long>comparingByValue()
                        .thenComparing(each -> each.getKey().getName(), Comparator.reverseOrder()))
                .orElseThrow();
        return "the ids of once requests exceed the memory budget of " + sizeText(limitBytes) + ", mainly those of "
                + largest.getKey().getSimpleName() + ", so its actors are read again and again. Raise the heap or"
                + " memoryBudget, set a shorter time in @RequestRetention, or use PostgreSQL";
    }
}
