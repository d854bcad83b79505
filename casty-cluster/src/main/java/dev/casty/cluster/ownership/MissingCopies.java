package dev.casty.cluster.ownership;

import dev.casty.cluster.replication.Shard;
import dev.casty.cluster.replication.Store;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Logs when this node's actors become under-replicated, and when they are fully replicated again. Brief replication lag
 * is not reported. Runs on the loop.
 */
final class MissingCopies {
    /** The number of consecutive checks that must agree before a change is logged. */
    private static final int SETTLED = 3;
    /** The placeholder for a replica that has no store, because there are too few nodes. */
    private static final long NOWHERE = 0;

    private final Store store;
    private final StoreNetwork network;
    private final Consumer<String> log;
    /** The number of actors that lack a replica, by storage ID. */
    private volatile Map<Long, Long> found = Map.of();

    private Map<Long, Long> said = Map.of();
    private int looks;

    MissingCopies(Store store, StoreNetwork network, Consumer<String> log) {
        this.store = store;
        this.network = network;
        this.log = log;
    }

    /** Returns the number of actors that lack a replica, by node name. The name is empty if there are too few nodes. */
    Map<String, Long> report(Map<Shard, Holding> holdings) {
        var named = new TreeMap<String, Long>();
        count(holdings).forEach((each, actors) -> named.put(each == NOWHERE ? "" : network.nameOf(each), actors));
        return named;
    }

    private Map<Long, Long> count(Map<Shard, Holding> holdings) {
        var missing = new TreeMap<Long, Long>();
        holdings.forEach((shard, holding) -> {
            long actors = store.size(shard);
            if (actors > 0) {
                var replicas = holding.primary.terms().replicas();
                replicas.stream()
                        .filter(each -> lacks(holding, each))
                        .forEach(each -> missing.merge(each, actors, Long::sum));
                if (replicas.size() < shard.replicas()) {
                    missing.merge(NOWHERE, actors, Long::sum);
                }
            }
        });
        return missing;
    }

    /** A replica on a dead node is missing even if it was in sync. */
    private boolean lacks(Holding holding, long replica) {
        return replica != holding.primary.terms().self()
                && !(network.isLive(replica) && holding.primary.isSynced(replica));
    }

    /** Called periodically with the shards that this node owns. */
    void look(Map<Shard, Holding> holdings) {
        var missing = count(holdings);
        looks = missing.keySet().equals(found.keySet()) ? looks + 1 : 1;
        found = missing;
        if (looks == SETTLED && !missing.keySet().equals(said.keySet())) {
            said = missing;
            log.accept(network.ownName()
                    + (missing.isEmpty() ? ": its replicated actors have all their copies again" : text()));
        }
    }

    /** Returns the number of missing replicas at the last check. Thread-safe. */
    long count() {
        return found.values().stream().mapToLong(Long::longValue).sum();
    }

    private String text() {
        return ": copies are missing: "
                + found.entrySet().stream()
                        .map(each -> String.format(Locale.ROOT, "%,d ", each.getValue())
                                + (each.getKey() == NOWHERE
                                        ? "because there are too few nodes; start more"
                                        : "on " + network.nameOf(each.getKey()) + ", which is unreachable or lagging;"
                                                + " start it, or wait for another node to replace it"))
                        .collect(Collectors.joining("; "));
    }
}
