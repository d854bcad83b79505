package dev.casty.cluster.ownership;

import dev.casty.cluster.shard.Shard;
import java.util.LinkedHashSet;
import java.util.List;

/** Chooses the next owner of a shard. */
public record NextOwnerPolicy(long self, RosterTracker roster, StoreNetwork network) {

    /**
     * Returns the live store that should own a shard, or 0 if there is none. Stores that hold its states come first,
     * unless the journal is shared, and stores that have left the roster come last.
     *
     * @param includeSelf whether this node is a candidate
     */
    public long nextOwner(Shard shard, ShardAssignment assignment, boolean includeSelf) {
        var candidates = new LinkedHashSet<Long>();
        var placement = roster.placementOf(shard);
        var holders = shard.isShared() ? List.<Long>of() : assignment.authoritativeReplicas();
        placement.stream().filter(holders::contains).forEach(candidates::add);
        holders.stream().filter(roster::contains).forEach(candidates::add);
        candidates.addAll(placement);
        candidates.addAll(holders);
        candidates.add(self);
        return candidates.stream()
                .filter(each -> each == self ? includeSelf : network.isLive(each))
                .findFirst()
                .orElse(0L);
    }
}
