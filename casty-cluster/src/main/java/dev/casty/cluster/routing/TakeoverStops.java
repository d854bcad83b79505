package dev.casty.cluster.routing;

import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.cluster.transport.Loop;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Remembers the first keyed actors that stop after this node has taken over their shard. A watch that is still on its
 * way from the previous owner would otherwise reactivate its actor and miss the stop. Confined to the event loop.
 */
public final class TakeoverStops {
    /** How long a shard's stops are remembered, counted from the first one. */
    private static final long RETENTION_NANOS = 60_000_000_000L;

    private static final int MAX_NAMES = 100_000;

    private final Map<Shard, Stops> byShard = new HashMap<>();
    private int names;

    private static final class Stops {
        final Set<String> keys = new HashSet<>();
        /** Whether a stop was left out for lack of space, so that any actor may have stopped. */
        boolean isIncomplete;
    }

    /** Starts to record a shard's stops, and forgets those of an earlier ownership. */
    public void onTakeover(Shard shard) {
        var earlier = byShard.put(shard, new Stops());
        if (earlier != null) {
            names -= earlier.keys.size();
        }
    }

    /** Records that a keyed actor has stopped, as opposed to having moved or been passivated. */
    public void onStopped(Shard shard, String key, Loop loop) {
        var stops = byShard.get(shard);
        if (stops == null) {
            return;
        }
        if (stops.keys.isEmpty() && !stops.isIncomplete) {
            loop.schedule(RETENTION_NANOS, () -> {
                if (byShard.remove(shard, stops)) {
                    names -= stops.keys.size();
                }
            });
        }
        if (names == MAX_NAMES) {
            stops.isIncomplete = true;
        } else if (stops.keys.add(key)) {
            names++;
        }
    }

    boolean mayHaveStopped(String key) {
        var stops = byShard.get(ShardedName.parse(key).shard());
        return stops != null && (stops.isIncomplete || stops.keys.contains(key));
    }
}
