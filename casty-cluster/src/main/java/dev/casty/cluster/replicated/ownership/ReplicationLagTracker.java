package dev.casty.cluster.replicated.ownership;

import dev.casty.cluster.ownership.OwnedShard;
import dev.casty.cluster.ownership.StoreNetwork;
import dev.casty.cluster.shard.Shard;
import dev.casty.inspect.ClusterReport.Replica;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Tracks how many writes this node has sent to each replica node, and how far each one lags. Runs on the loop, except
 * for {@link #snapshot}.
 */
public final class ReplicationLagTracker {
    private final StoreNetwork network;
    /** The number of writes sent, by storage ID. */
    private final Map<Long, Long> sent = new HashMap<>();

    private volatile List<Replica> snapshot = List.of();

    ReplicationLagTracker(StoreNetwork network) {
        this.network = network;
    }

    void recordSent(long store) {
        sent.merge(store, 1L, Long::sum);
    }

    /** Recomputes the progress. Forgets dead stores that no longer replicate any of the given shards. */
    void update(Map<Shard, OwnedShard> shards) {
        var lag = new HashMap<Long, Long>();
        for (var each : shards.values()) {
            QuorumOwnership.primaryOf(each).lag().forEach((store, writes) -> lag.merge(store, writes, Long::sum));
        }
        sent.keySet().removeIf(each -> !lag.containsKey(each) && !network.isLive(each));
        lag.keySet().forEach(each -> sent.putIfAbsent(each, 0L));
        var named = new TreeMap<String, Replica>();
        sent.forEach((store, writes) -> {
            var node = network.nameOf(store);
            named.put(node, new Replica(node, writes, lag.getOrDefault(store, 0L)));
        });
        snapshot = List.copyOf(named.values());
    }

    /** Returns the progress at the last update, sorted by node name. Thread-safe. */
    List<Replica> snapshot() {
        return snapshot;
    }
}
