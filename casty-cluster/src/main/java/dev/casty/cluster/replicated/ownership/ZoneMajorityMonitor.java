package dev.casty.cluster.replicated.ownership;

import dev.casty.cluster.ownership.OwnedShard;
import dev.casty.cluster.ownership.RosterTracker;
import dev.casty.cluster.ownership.ServiceGap;
import dev.casty.cluster.ownership.StandingWarning;
import dev.casty.cluster.placement.StoreProfiles;
import dev.casty.cluster.transport.Loop;
import java.util.Collection;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Warns while one of three or more zones holds a majority of the replicas of a shard that this node owns. An idle shard
 * has no owner to judge it, so after the zones have changed, the node also warns until its stored shards have owners.
 */
final class ZoneMajorityMonitor {
    private final RosterTracker roster;
    private final StandingWarning warning;

    /** The profiles for which all stored shards have had an owner. */
    private StoreProfiles verified = StoreProfiles.NONE;

    private boolean hadIdleShards;

    ZoneMajorityMonitor(RosterTracker roster, Loop loop) {
        this.roster = roster;
        warning = new StandingWarning(loop);
    }

    /** Called periodically on the loop. */
    void check(Collection<OwnedShard> owned, boolean hasIdleShards) {
        var profiles = roster.placement().profiles();
        if (!hasIdleShards && !hadIdleShards) { // The last shard's owner gets one more period to raise its own warning.
            verified = profiles;
        }
        hadIdleShards = hasIdleShards;
        var shardsByZone = new TreeMap<String, Integer>();
        if (profiles.hasEnoughZones()) {
            owned.forEach(
                    shard -> profiles.zoneWithMajorityOf(shard.assignment().authoritativeReplicas())
                            .ifPresent(zone -> shardsByZone.merge(zone, 1, Integer::sum)));
        }
        if (!shardsByZone.isEmpty()) {
            warning.raise("one zone holds a majority of the replicas of some shards on this node (shards by zone: "
                    + shardsByZone + "), so their actors would be unavailable without it. " + advice());
        } else if (profiles.hasEnoughZones() && !profiles.hasZonesOf(verified)) {
            warning.raise(
                    "this node is still checking whether the replicas of its idle shards are spread over the zones");
        } else {
            warning.clear();
        }
    }

    private String advice() {
        return roster.placement().isBalanced()
                ? "If this lasts, make sure that three zones have a running node with a journal"
                : "Replicas are spread over the zones once the nodes that are down have returned or been replaced";
    }

    /** Thread-safe. */
    Optional<ServiceGap> warning() {
        return warning.get();
    }
}
