package dev.casty.cluster.ownership;

import dev.casty.cluster.quorum.ReplicaStore;
import dev.casty.cluster.quorum.Shard;
import dev.casty.cluster.transport.Loop;
import java.util.ArrayList;
import java.util.Set;

/**
 * Moves all shards and replicas off a node that is leaving gracefully. The node is removed from the roster so that it
 * gets no new shards, hands each owned shard to a remaining node, and waits until its replicas are no longer needed.
 * The number of replicas therefore doesn't drop, even if other nodes leave or fail at the same time. Runs on the loop.
 */
final class ShardDrain {
    private static final long CHECK_NANOS = 20_000_000;

    private final Loop loop;
    private final RosterTracker roster;
    private final Rebalancer rebalancer;
    private final ReplicaDrain replicas;
    private boolean drained;

    ShardDrain(Loop loop, RosterTracker roster, Rebalancer rebalancer, ReplicaDrain replicas) {
        this.loop = loop;
        this.roster = roster;
        this.rebalancer = rebalancer;
        this.replicas = replicas;
    }

    /** Starts draining. Call once. */
    void start(ReplicaStore store, Runnable onDrained) {
        roster.leave();
        replicas.start(store);
        check(onDrained);
    }

    /**
     * Returns whether this node may take part in a shard's new epoch. An owner whose roster is out of date may have
     * made it a replica, so the drain must either wait for that shard too, or keep it from relying on this node.
     */
    boolean admitNewEpoch(Shard shard) {
        if (!drained) {
            replicas.add(shard);
        }
        return !drained;
    }

    /** Describes for an operator what has not been handed over yet, and how to recover it. */
    String describeUnfinished(Set<Shard> owned) {
        var parts = new ArrayList<String>();
        if (!owned.isEmpty()) {
            parts.add("the actors of " + owned.size() + " shards (such as "
                    + owned.iterator().next()
                    + ") have not finished; another node will recover them from their replicas");
        }
        if (replicas.size() > 0) {
            parts.add(replicas.size() + " shards may still need this node's copies, because too few other nodes have"
                    + " them; if their actors are unavailable, restart this node with its journal");
        }
        return parts.isEmpty()
                ? "it may still be a founder; if the remaining founders are not a majority, restart it with its journal"
                : String.join(", and ", parts);
    }

    private void check(Runnable onDrained) {
        // Other nodes may be leaving too, so reread the roster each time.
        roster.check();
        boolean isReleased = roster.hasLeft() && rebalancer.releaseAll();
        boolean isReplicated = roster.hasLeft() && replicas.check();
        if (isReleased && isReplicated) {
            drained = true;
            onDrained.run();
        } else {
            loop.schedule(CHECK_NANOS, () -> check(onDrained));
        }
    }
}
