package dev.casty.cluster.replicated.ownership;

import dev.casty.cluster.ownership.OwnedShard;
import dev.casty.cluster.ownership.StoreNetwork;
import dev.casty.cluster.replicated.quorum.QuorumPrimary;
import dev.casty.cluster.replicated.quorum.ReplicaStore;
import dev.casty.cluster.shard.Shard;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;

/**
 * Logs when this node's actors become under-replicated, and when they are fully replicated again. Brief replication lag
 * is not reported. Runs on the loop.
 */
final class UnderReplicationMonitor {
    /** The number of consecutive checks that must agree before a change is logged. */
    private static final int STABLE_CHECKS = 3;
    /** The placeholder for a replica that has no store, because there are too few nodes. */
    private static final long NO_STORE = 0;

    private final ReplicaStore store;
    private final StoreNetwork network;
    private final Logger log;
    /** The number of actors that lack a replica, by storage ID. */
    private volatile Map<Long, Long> found = Map.of();

    private Map<Long, Long> logged = Map.of();
    private int stableChecks;

    UnderReplicationMonitor(ReplicaStore store, StoreNetwork network, Logger log) {
        this.store = store;
        this.network = network;
        this.log = log;
    }

    /** Returns the number of actors that lack a replica, by node name. The name is empty if there are too few nodes. */
    Map<String, Long> report(Map<Shard, OwnedShard> shards) {
        var named = new TreeMap<String, Long>();
        count(shards).forEach((each, actors) -> named.put(each == NO_STORE ? "" : network.nameOf(each), actors));
        return named;
    }

    private Map<Long, Long> count(Map<Shard, OwnedShard> shards) {
        var missing = new TreeMap<Long, Long>();
        shards.forEach((shard, owned) -> {
            long actors = store.size(shard);
            if (actors > 0) {
                var primary = QuorumOwnership.primaryOf(owned);
                var replicas = primary.replicaSet().replicas();
                replicas.stream()
                        .filter(each -> lacks(primary, each))
                        .forEach(each -> missing.merge(each, actors, Long::sum));
                if (replicas.size() < shard.replicas()) {
                    missing.merge(NO_STORE, actors, Long::sum);
                }
            }
        });
        return missing;
    }

    /** A replica on a dead node is missing even if it was in sync. */
    private boolean lacks(QuorumPrimary primary, long replica) {
        return replica != primary.replicaSet().self() && !(network.isLive(replica) && primary.isSynced(replica));
    }

    /** Called periodically with the shards that this node owns. */
    void check(Map<Shard, OwnedShard> shards) {
        var missing = count(shards);
        stableChecks = missing.keySet().equals(found.keySet()) ? stableChecks + 1 : 1;
        found = missing;
        if (stableChecks == STABLE_CHECKS && !missing.keySet().equals(logged.keySet())) {
            logged = missing;
            if (missing.isEmpty()) {
                log.info("{}: its replicated actors have all their copies again", network.ownName());
            } else {
                log.warn("{}{}", network.ownName(), describe());
            }
        }
    }

    /** Returns the number of missing replicas at the last check. Thread-safe. */
    long count() {
        return found.values().stream().mapToLong(Long::longValue).sum();
    }

    private String describe() {
        return ": copies are missing: "
                + found.entrySet().stream()
                        .map(each -> String.format(Locale.ROOT, "%,d ", each.getValue())
                                + (each.getKey() == NO_STORE
                                        ? "because there are too few nodes; start more"
                                        : "on " + network.nameOf(each.getKey()) + ", which is unreachable or lagging;"
                                                + " start it, or wait for another node to replace it"))
                        .collect(Collectors.joining("; "));
    }
}
