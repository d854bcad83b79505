package dev.casty.cluster.ownership;

import dev.casty.cluster.replication.Shard;
import dev.casty.cluster.replication.Store;
import dev.casty.cluster.transport.Loop;
import java.util.ArrayList;
import java.util.Set;

/**
 * Moves all shards and replicas off a node that is leaving gracefully. The node is removed from the roster so that it
 * gets no new shards, hands each owned shard to a remaining node, and waits until its replicas are no longer needed.
 * The number of replicas therefore doesn't drop, even if other nodes leave or fail at the same time. Runs on the loop.
 */
final class Departure {
    private static final long CHECK_NANOS = 20_000_000;

    private final Loop loop;
    private final AgreedStores agreed;
    private final Rebalancer rebalancer;
    private final RemainingCopies copies;

    Departure(Loop loop, AgreedStores agreed, Rebalancer rebalancer, RemainingCopies copies) {
        this.loop = loop;
        this.agreed = agreed;
        this.rebalancer = rebalancer;
        this.copies = copies;
    }

    /** Starts draining. Call once. */
    void begin(Store store, Runnable left) {
        agreed.leave();
        copies.begin(store);
        check(left);
    }

    /** Describes for an operator what has not been handed over yet, and how to recover it. */
    String leftBehind(Set<Shard> owned) {
        var parts = new ArrayList<String>();
        if (!owned.isEmpty()) {
            parts.add("the actors of " + owned.size() + " shards (such as "
                    + owned.iterator().next()
                    + ") have not finished; another node will recover them from their replicas");
        }
        if (copies.size() > 0) {
            parts.add(copies.size() + " shards may still need this node's copies, because too few other nodes have"
                    + " them; if their actors are unavailable, restart this node with its journal");
        }
        return parts.isEmpty()
                ? "it may still be a founder; if the remaining founders are not a majority, restart it with its journal"
                : String.join(", and ", parts);
    }

    private void check(Runnable left) {
        // Other nodes may be leaving too, so reread the roster each time.
        agreed.check();
        boolean isReleased = agreed.hasLeft() && rebalancer.releaseAll();
        boolean isCopied = agreed.hasLeft() && copies.check();
        if (isReleased && isCopied) {
            left.run();
        } else {
            loop.schedule(CHECK_NANOS, () -> check(left));
        }
    }
}
