package dev.casty.cluster.ownership;

import dev.casty.cluster.replication.Shard;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * Tracks how many writes this node has sent to each replica node, and how far each one lags. Runs on the loop, except
 * for {@link #last}.
 */
public final class ReplicaProgress {
    private final StoreNetwork network;
    /** The number of writes sent, by storage ID. */
    private final Map<Long, Long> sent = new HashMap<>();

    private volatile Map<String, Copies> last = Map.of();

    /**
     * The replication progress of one node.
     *
     * @param changes the number of writes sent to it since this node started
     * @param behind the number of writes that it has not acknowledged
     */
    public record Copies(long changes, long behind) {}

    ReplicaProgress(StoreNetwork network) {
        this.network = network;
    }

    void sent(long store) {
        sent.merge(store, 1L, Long::sum);
    }

    /** Recomputes the progress. Forgets dead stores that no longer replicate any of the given shards. */
    void look(Map<Shard, Holding> holdings) {
        var behind = new HashMap<Long, Long>();
        for (var each : holdings.values()) {
            each.primary.behind().forEach((store, changes) -> behind.merge(store, changes, Long::sum));
        }
        sent.keySet().removeIf(each -> !behind.containsKey(each) && !network.isLive(each));
        behind.keySet().forEach(each -> sent.putIfAbsent(each, 0L));
        var named = new TreeMap<String, Copies>();
        sent.forEach((store, changes) ->
                named.put(network.nameOf(store), new Copies(changes, behind.getOrDefault(store, 0L))));
        last = named;
    }

    /** Returns the progress at the last update, by node name. Thread-safe. */
    Map<String, Copies> last() {
        return last;
    }
}
