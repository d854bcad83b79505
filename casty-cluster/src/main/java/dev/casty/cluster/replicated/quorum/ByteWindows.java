package dev.casty.cluster.replicated.quorum;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;

/**
 * Counts one kind of unacknowledged bytes for each other store, across all shards. A window admits work until it is
 * full, so it is exceeded by at most one state, and a slow store never uses up the window of another. Runs on the loop.
 */
final class ByteWindows {
    private final long limit;
    private final Map<Long, Window> windows = new HashMap<>();

    private static final class Window {
        private long bytes;
        private final SequencedSet<Runnable> waiting = new LinkedHashSet<>(1);
        private boolean waking;
    }

    ByteWindows(long limit) {
        this.limit = limit;
    }

    long bytes(long store) {
        var window = windows.get(store);
        return window == null ? 0 : window.bytes;
    }

    boolean isFull(long store) {
        return bytes(store) >= limit;
    }

    /** Returns whether the window has capacity. Otherwise the callback runs once it has, after earlier callbacks. */
    boolean admits(long store, Runnable onCapacity) {
        var window = windows.get(store);
        if (window == null || window.bytes < limit) {
            return true;
        }
        window.waiting.add(onCapacity);
        return false;
    }

    void charge(long store, long bytes) {
        windows.computeIfAbsent(store, _ -> new Window()).bytes += bytes;
    }

    void release(long store, long bytes) {
        var window = windows.get(store);
        if (window == null) {
            return;
        }
        window.bytes -= bytes;
        if (window.waking) {
            return;
        }
        window.waking = true;
        while (window.bytes < limit && !window.waiting.isEmpty()) {
            window.waiting.removeFirst().run();
        }
        window.waking = false;
        if (window.bytes == 0) {
            windows.remove(store);
        }
    }
}
