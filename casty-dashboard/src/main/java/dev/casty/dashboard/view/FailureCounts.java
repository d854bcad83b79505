package dev.casty.dashboard.view;

import dev.casty.SystemEvent;
import dev.casty.telemetry.SystemListener;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Counts each actor class's failures in the last hour. Thread-safe. */
final class FailureCounts implements SystemListener {
    private static final int MINUTES = 60;

    private final NavigableMap<Long, Map<String, Long>> byMinute = new TreeMap<>();

    @Override
    public void event(SystemEvent event, @Nullable Class<?> actor) {
        if (actor != null && EventHistory.Kind.of(event) == EventHistory.Kind.FAILURE) {
            count(ClassNames.of(actor));
        }
    }

    private synchronized void count(String type) {
        byMinute.computeIfAbsent(advance(), _ -> new HashMap<>()).merge(type, 1L, Long::sum);
    }

    synchronized Map<String, Long> byClass() {
        advance();
        var totals = new TreeMap<String, Long>();
        byMinute.values().forEach(counts -> counts.forEach((type, count) -> totals.merge(type, count, Long::sum)));
        return totals;
    }

    /** Forgets expired counts, and returns the current minute. */
    private long advance() {
        long minute = TimeUnit.MILLISECONDS.toMinutes(System.currentTimeMillis());
        byMinute.headMap(minute - MINUTES).clear();
        return minute;
    }
}
