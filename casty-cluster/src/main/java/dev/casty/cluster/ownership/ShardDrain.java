package dev.casty.cluster.ownership;

import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.transport.Loop;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Moves all shards and states off a node that is leaving gracefully. The node is removed from the roster so that it
 * gets no new shards, hands each owned shard to a remaining node, and waits until its store is no longer needed.
 * Runs on the loop.
 */
final class ShardDrain {
    private static final long MIN_CHECK_NANOS = 20_000_000;
    private static final long MAX_CHECK_NANOS = 250_000_000;
    /** Without progress, the checks slow down to this fraction of the wait so far, to spare overloaded nodes. */
    private static final int CHECKS_PER_WAIT = 8;

    private final Loop loop;
    private final RosterTracker roster;
    private final Rebalancer rebalancer;
    private final StoreDrain store;
    /** Runs once the node has left the roster; null afterwards. */
    private @Nullable Runnable onDelisted;

    private int fewestRemaining = Integer.MAX_VALUE;
    private volatile long progressAt;

    ShardDrain(Loop loop, RosterTracker roster, Rebalancer rebalancer, StoreDrain store) {
        this.loop = loop;
        this.roster = roster;
        this.rebalancer = rebalancer;
        this.store = store;
        progressAt = loop.nanoTime();
    }

    /** Starts draining. Call once. */
    void start(Runnable whenDelisted, Runnable onDrained) {
        onDelisted = whenDelisted;
        roster.leave();
        store.start();
        check(onDrained);
    }

    /** Returns the loop time at which the number of shards that need this node last reached a new low. Thread-safe. */
    long progressAt() {
        return progressAt;
    }

    /** Describes for an operator what has not been handed over yet. */
    List<String> describeUnfinished(Set<Shard> owned) {
        var parts = new ArrayList<String>();
        if (!owned.isEmpty()) {
            parts.add("it still owns " + owned.size() + " shards (such as "
                    + owned.iterator().next() + "), whose actors will fail over as after a crash");
        }
        if (store.size() > 0) {
            parts.add(store.size() + " shards may still need this node's copies, because too few other nodes have"
                    + " them");
        }
        return parts;
    }

    private void recordProgress() {
        int remaining = store.size() + rebalancer.ownedCount();
        if (remaining < fewestRemaining) {
            fewestRemaining = remaining;
            progressAt = loop.nanoTime();
        }
    }

    private void check(Runnable onDrained) {
        // Other nodes may be leaving too, so reread the roster each time.
        roster.check();
        recordProgress();
        boolean isReleased = roster.hasLeft() && rebalancer.releaseAll();
        boolean isStoreDrained = roster.hasLeft() && store.check();
        var delisted = onDelisted;
        if (delisted != null && roster.hasLeft()) {
            onDelisted = null;
            delisted.run();
        }
        if (isReleased && isStoreDrained) {
            store.finish();
            onDrained.run();
        } else {
            long delay = (loop.nanoTime() - progressAt) / CHECKS_PER_WAIT;
            loop.schedule(Math.clamp(delay, MIN_CHECK_NANOS, MAX_CHECK_NANOS), () -> check(onDrained));
        }
    }
}
