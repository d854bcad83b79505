package dev.casty.cluster.replicated.ownership;

import dev.casty.cluster.ownership.OwnedShard;
import dev.casty.cluster.ownership.RosterTracker;
import dev.casty.cluster.ownership.ServiceGap;
import dev.casty.cluster.ownership.StandingWarning;
import dev.casty.cluster.transport.Loop;
import java.util.Collection;
import java.util.Optional;
import java.util.TreeMap;

/** Warns while one of three or more zones holds a majority of the replicas of a shard that this node owns. */
final class ZoneMajorityMonitor {
    private final RosterTracker roster;
    private final StandingWarning warning;

    ZoneMajorityMonitor(RosterTracker roster, Loop loop) {
        this.roster = roster;
        warning = new StandingWarning(loop);
    }

    /** Called periodically on the loop. */
    void check(Collection<OwnedShard> owned) {
        var profiles = roster.placement().profiles();
        var shardsByZone = new TreeMap<String, Integer>();
        if (profiles.hasEnoughZones()) {
            owned.forEach(
                    shard -> profiles.zoneWithMajorityOf(shard.assignment().authoritativeReplicas())
                            .ifPresent(zone -> shardsByZone.merge(zone, 1, Integer::sum)));
        }
        if (shardsByZone.isEmpty()) {
            warning.clear();
        } else {
            warning.raise("one zone holds a majority of the replicas of some shards on this node (shards by zone: "
                    + shardsByZone + "), so their actors would be unavailable without it. " + advice());
        }
    }

    private String advice() {
        return roster.placement().isBalanced()
                ? "If this lasts, make sure that three zones have a running node with a journal"
                : "Replicas are spread over the zones once no node runs an older version of Casty";
    }

    /** Thread-safe. */
    Optional<ServiceGap> warning() {
        return warning.get();
    }
}
