package dev.casty.cluster.ownership;

import dev.casty.cluster.replication.Shard;
import dev.casty.cluster.replication.Store;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Says when actors of this node have fewer copies than they should, and when they have all again: not each time that one comes a little late. On the loop. */
final class MissingCopies {
    /** So many looks have to find the same. */
    private static final int SETTLED = 3;
    /** Where there are too few nodes. */
    private static final long NOWHERE = 0;

    private final Store store;
    private final StoreNetwork network;
    private final Consumer<String> log;
    /** How many actors lack a copy on which store. */
    private volatile Map<Long, Long> found = Map.of();

    private Map<Long, Long> said = Map.of();
    private int looks;

    MissingCopies(Store store, StoreNetwork network, Consumer<String> log) {
        this.store = store;
        this.network = network;
        this.log = log;
    }

    /** How many of these actors lack a copy on which node; on none where there are too few. */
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

    /** A replica that had all when its node went has nothing that anybody could read. */
    private boolean lacks(Holding holding, long replica) {
        return replica != holding.primary.terms().self()
                && !(network.isLive(replica) && holding.primary.isSynced(replica));
    }

    /** Looks at what this node owns. */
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

    /** How many there are. Any thread. */
    long count() {
        return found.values().stream().mapToLong(Long::longValue).sum();
    }

    private String text() {
        return ": copies are missing: "
                + found.entrySet().stream()
                        .map(each -> String.format(Locale.ROOT, "%,d ", each.getValue())
                                + (each.getKey() == NOWHERE
                                        ? "for which there are too few nodes: start more"
                                        : "on " + network.nameOf(each.getKey())
                                                + ", which does not answer or is behind: start it, or others"
                                                + " take its place"))
                        .collect(Collectors.joining("; "));
    }
}
