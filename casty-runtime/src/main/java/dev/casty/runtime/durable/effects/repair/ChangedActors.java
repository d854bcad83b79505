package dev.casty.runtime.durable.effects.repair;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Collects the actors whose entry in the index of effects may be outdated, once there is an index. Thread-safe. */
public final class ChangedActors {
    private static final int MAX_ACTORS = 200_000;

    /** Why the reactivation of each due actor has failed. */
    private final Map<String, String> stranded = new ConcurrentHashMap<>();

    private final Set<String> paths = new LinkedHashSet<>();
    private boolean hasOverflowed;
    private volatile boolean isEnabled;

    public void enable() {
        isEnabled = true;
    }

    public boolean isEnabled() {
        return isEnabled;
    }

    public void add(String path) {
        if (isEnabled) {
            synchronized (this) {
                if (paths.size() < MAX_ACTORS) {
                    paths.add(path);
                } else {
                    hasOverflowed |= !paths.contains(path);
                }
            }
        }
    }

    public synchronized List<String> takeAll() {
        var all = List.copyOf(paths);
        paths.clear();
        return all;
    }

    /** Returns whether changes have been lost since the last call, so that the index has to be rebuilt. */
    public synchronized boolean takeOverflow() {
        boolean was = hasOverflowed;
        hasOverflowed = false;
        return was;
    }

    public void stranded(String path, String reason) {
        if (stranded.size() < MAX_ACTORS && stranded.put(path, reason) == null) {
            add(path);
        }
    }

    public void noLongerStranded(String path) {
        if (!stranded.isEmpty() && stranded.remove(path) != null) {
            add(path);
        }
    }

    /** Returns why an actor could not be reactivated, or an empty string. */
    public String whyStranded(String path) {
        return stranded.getOrDefault(path, "");
    }
}
