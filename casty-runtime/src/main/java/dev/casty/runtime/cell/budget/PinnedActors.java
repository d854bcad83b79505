package dev.casty.runtime.cell.budget;

import dev.casty.Health;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The actors that have refused their eviction, by class, and the health warning about them. Not thread-safe. */
final class PinnedActors {
    private static final int MAX_LISTED = 5;

    private final Map<Class<?>, Segment> byClass = new HashMap<>();
    private @Nullable Instant fullSince;

    void add(Resident resident, long nowNanos) {
        byClass.computeIfAbsent(resident.actorClass(), _ -> new Segment()).addLast(resident, nowNanos);
    }

    boolean contains(Resident resident) {
        return resident.segment != null && resident.segment == byClass.get(resident.actorClass());
    }

    long bytes() {
        long bytes = 0;
        for (var each : byClass.values()) {
            bytes += each.bytes();
        }
        return bytes;
    }

    /** Records whether these actors leave the others no more than their minimum. */
    void fillBudget(boolean isFull, InstantSource clock) {
        if (!isFull) {
            fullSince = null;
        } else if (fullSince == null) {
            fullSince = clock.instant();
        }
    }

    Optional<Health.Reason> health(long limitBytes) {
        return Optional.ofNullable(fullSince)
                .map(since -> Health.Reason.warning(
                        "actors that can't be passivated fill the memory budget of " + sizeText(limitBytes) + ": "
                                + largestClasses() + ". They are not durable, or have children, timers, watches,"
                                + " stashed messages or unfinished work. Change that, or raise the"
                                + " heap or memoryBudget before the heap runs out",
                        since));
    }

    private String largestClasses() {
        return byClass.entrySet().stream()
                .filter(each -> !each.getValue().isEmpty())
                .sorted(Comparator.comparingLong((Map.Entry<Class<?>, Segment> each) ->
                                -each.getValue().bytes())
                        .thenComparing(each -> each.getKey().getName()))
                .limit(MAX_LISTED)
                .map(each -> each.getValue().count() + " of " + each.getKey().getSimpleName() + " ("
                        + sizeText(each.getValue().bytes()) + ")")
                .collect(Collectors.joining(", "));
    }

    static String sizeText(long bytes) {
        return bytes < 10 << 20 ? Math.ceilDiv(bytes, 1 << 10) + " KiB" : (bytes >> 20) + " MiB";
    }
}
