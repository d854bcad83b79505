package dev.casty.cluster.sharedjournal;

import dev.casty.cluster.ownership.NextOwnerPolicy;
import dev.casty.cluster.ownership.OwnedShardTable;
import dev.casty.cluster.ownership.RosterTracker;
import dev.casty.cluster.ownership.ShardAssignment;
import dev.casty.cluster.ownership.ShardFinder;
import dev.casty.cluster.ownership.ShardLifecycle;
import dev.casty.cluster.ownership.ShardOwner;
import dev.casty.cluster.ownership.StoreNetwork;
import dev.casty.cluster.shard.Shard;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Ensures that every shard of a shared journal has an owner, even without traffic, because only the owner polls the
 * journal for due reminders. Each node claims its shards a few at a time, whenever the set of nodes changes, and also
 * periodically, because a live owner can lose a shard.
 *
 * <p>A node whose lease term has ended is still recorded as the owner of its shards, and no other node may take them
 * while it is alive. It doesn't check shards that are placed on other nodes, so the preferred node asks it to reclaim
 * such a shard and hand it over.
 *
 * <p>Runs on the loop.
 */
final class SharedShardClaimer {
    /**
     * Each lookup takes several register operations, which compete with lease renewals. If too many are queued, a
     * renewal is late and the node loses all of its shards.
     */
    private static final int MAX_CONCURRENT_LOOKUPS = 12;

    private static final int CHECKS_BETWEEN_ROUNDS = 80;
    private static final int MAX_CHECKS_AWAITING_NEWCOMERS = 4;

    private final OwnedShardTable owned;
    private final long self;
    private final RosterTracker roster;
    private final NextOwnerPolicy policy;
    private final StoreNetwork network;
    private final List<Shard> all = Shard.allShared();
    private final Deque<Shard> remaining = new ArrayDeque<>();
    /** The shards whose lookup failed and must be retried. */
    private final List<Shard> retries = new ArrayList<>();
    /** The number of lookups in progress. */
    private int inFlight;

    private Set<Long> nodes = Set.of();
    private int checks;
    private int checksAwaitingNewcomers;
    /** Whether the nodes are unchanged since the last round, so that owners have had time to hand over shards. */
    private boolean isStable;

    SharedShardClaimer(ShardLifecycle shards) {
        owned = shards.table();
        self = shards.context().self();
        roster = shards.roster();
        policy = shards.policy();
        network = shards.context().network();
    }

    /** Called periodically to start or continue a round. */
    void check(ShardFinder finder) {
        if (!roster.contains(self) || awaitsNewcomers()) {
            return;
        }
        var present = new HashSet<>(roster.roster().stores());
        present.removeIf(each -> each != self && !network.isLive(each));
        if (!present.equals(nodes) || ++checks % CHECKS_BETWEEN_ROUNDS == 0) {
            isStable = present.equals(nodes);
            nodes = present;
            remaining.clear();
            retries.clear();
            all.stream()
                    .filter(each -> !owned.all().containsKey(each)
                            && policy.nextOwner(each, ShardAssignment.NONE, true) == self)
                    .forEach(remaining::add);
        }
        remaining.addAll(retries);
        retries.clear();
        startLookups(finder);
    }

    /**
     * Nodes that start together join the roster only after they have reached the first one, which would otherwise claim all
     * shards just before.
     */
    private boolean awaitsNewcomers() {
        return nodes.isEmpty()
                && !roster.roster().stores().containsAll(network.newStores())
                && checksAwaitingNewcomers++ < MAX_CHECKS_AWAITING_NEWCOMERS;
    }

    /** Makes the next check start a new round. */
    void checkAllSoon() {
        checks = CHECKS_BETWEEN_ROUNDS - 1;
    }

    private void startLookups(ShardFinder finder) {
        while (inFlight < MAX_CONCURRENT_LOOKUPS && !remaining.isEmpty()) {
            var shard = remaining.remove();
            inFlight++;
            finder.find(shard, owner -> {
                onResolved(shard, owner);
                startLookups(finder);
            });
        }
    }

    private void onResolved(Shard shard, ShardOwner owner) {
        inFlight--;
        if (owner instanceof ShardOwner.Unavailable) {
            retries.add(shard);
        } else if (isStable && owner instanceof ShardOwner.Remote(long store)) {
            network.askToTake(store, shard);
        }
    }
}
