package dev.casty.cluster.ownership;

import dev.casty.cluster.replication.Shard;
import java.util.LinkedHashSet;
import java.util.List;

/** Chooses the next owner of a shard, and that owner's replicas. */
final class Succession {
    private final long self;
    private final AgreedStores agreed;
    private final StoreNetwork network;

    Succession(long self, AgreedStores agreed, StoreNetwork network) {
        this.self = self;
        this.agreed = agreed;
        this.network = network;
    }

    /**
     * Returns the live store that should own a shard, or 0 if there is none. Stores that hold its replicas come first,
     * unless the journal is shared, and stores that have left the roster come last.
     *
     * @param mayBeThis whether this node is a candidate
     */
    long ownerOf(Shard shard, Grant grant, boolean mayBeThis) {
        var candidates = new LinkedHashSet<Long>();
        var placement = agreed.placementOf(shard);
        var holders = shard.isShared() ? List.<Long>of() : grant.active();
        placement.stream().filter(holders::contains).forEach(candidates::add);
        holders.stream().filter(each -> agreed.list().stores().contains(each)).forEach(candidates::add);
        candidates.addAll(placement);
        candidates.addAll(holders);
        candidates.add(self);
        return candidates.stream()
                .filter(each -> each == self ? mayBeThis : network.isLive(each))
                .findFirst()
                .orElse(0L);
    }

    /** Returns the replicas to use if this node takes the shard: the current ones if they include it and suffice. */
    List<Long> replicasOf(Shard shard, Grant grant) {
        var placement = agreed.placementOf(shard);
        if (grant.replicas().contains(self) && grant.replicas().size() >= placement.size()) {
            return grant.replicas();
        }
        var replicas = new LinkedHashSet<Long>();
        replicas.add(self);
        replicas.addAll(placement);
        replicas.addAll(grant.replicas());
        return replicas.stream().limit(shard.replicas()).toList();
    }
}
