package dev.casty.cluster.placement;

import java.util.HashMap;
import java.util.Map;

/** Counts the shards that each store has been given. */
final class Loads {
    private final Map<Long, Integer> counts = new HashMap<>();

    /** Returns the most shards that a store may get. Without the slack of 10%, a change would move far more shards. */
    static int limitFor(int fairShare) {
        return fairShare + fairShare / 10;
    }

    int of(long store) {
        return counts.getOrDefault(store, 0);
    }

    void add(long store) {
        counts.merge(store, 1, Integer::sum);
    }

    void remove(long store) {
        counts.merge(store, -1, Integer::sum);
    }
}
