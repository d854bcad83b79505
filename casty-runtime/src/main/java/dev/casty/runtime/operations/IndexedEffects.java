package dev.casty.runtime.operations;

import dev.casty.inspect.EffectReport;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;

/** The contents of an {@link EffectIndex}, bounded by count and by size. Thread-safe. */
final class IndexedEffects {
    private static final int MAX_EFFECTS = 250_000;
    private static final int EFFECT_OVERHEAD_BYTES = 150;

    private final long maxBytes;
    private final ConcurrentNavigableMap<String, List<EffectReport>> byActor = new ConcurrentSkipListMap<>();
    /** How many effects have each error. They share its text, so it counts once. */
    private final Map<String, Integer> errors = new HashMap<>();

    private int size;
    private long bytes;
    private volatile boolean isTruncated;

    IndexedEffects(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Returns the effects of each actor in order, starting at a path. */
    Collection<List<EffectReport>> from(String path) {
        return byActor.tailMap(path).values();
    }

    Stream<String> paths() {
        return byActor.keySet().stream();
    }

    /** Whether effects have been left out. */
    boolean isTruncated() {
        return isTruncated;
    }

    /** Returns true once if effects have been left out and half of the space is free again, so that a scan adds them. */
    synchronized boolean endTruncation() {
        boolean ends = isTruncated && size <= MAX_EFFECTS / 2 && bytes <= maxBytes / 2;
        isTruncated &= !ends;
        return ends;
    }

    /** Replaces the effects of an actor by as many of these as fit. */
    synchronized void put(String path, List<EffectReport> effects) {
        byActor.getOrDefault(path, List.of()).forEach(each -> count(each, -1));
        int kept = 0;
        while (kept < effects.size() && size < MAX_EFFECTS && bytes < maxBytes) {
            count(effects.get(kept++), 1);
        }
        isTruncated |= kept < effects.size();
        if (kept == 0) {
            byActor.remove(path);
        } else {
            byActor.put(path, List.copyOf(effects.subList(0, kept)));
        }
    }

    private void count(EffectReport effect, int change) {
        var error = effect.lastError();
        int users = errors.merge(error, change, Integer::sum);
        if (users == 0) {
            errors.remove(error);
        }
        int errorBytes = users == Math.max(0, change) ? error.length() : 0;
        size += change;
        bytes += (long) change * (EFFECT_OVERHEAD_BYTES + effect.receiver().length() + errorBytes);
    }
}
