package dev.casty.cluster.ownership;

import dev.casty.cluster.replication.Shard;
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
final class SharedShards {
    /**
     * Each lookup takes several register operations, which compete with lease renewals. If too many are queued, a
     * renewal is late and the node loses all of its shards.
     */
    private static final int AT_ONCE = 12;

    private static final int CHECKS_BETWEEN_ROUNDS = 80;

    private final OwnerFinder finder;
    private final Holdings holdings;
    private final long self;
    private final AgreedStores agreed;
    private final Succession succession;
    private final StoreNetwork network;
    private final List<Shard> all = Shard.allShared();
    private final Deque<Shard> left = new ArrayDeque<>();
    /** The shards whose lookup failed and must be retried. */
    private final List<Shard> again = new ArrayList<>();
    /** The number of lookups in progress. */
    private int looking;

    private Set<Long> nodes = Set.of();
    private int checks;
    /** Whether the nodes are unchanged since the last round, so that owners have had time to hand over shards. */
    private boolean isSettled;

    SharedShards(
            OwnerFinder finder,
            Holdings holdings,
            long self,
            AgreedStores agreed,
            Succession succession,
            StoreNetwork network) {
        this.finder = finder;
        this.holdings = holdings;
        this.self = self;
        this.agreed = agreed;
        this.succession = succession;
        this.network = network;
    }

    /** Called periodically to start or continue a round. */
    void check() {
        if (!agreed.list().stores().contains(self)) {
            return;
        }
        var present = new HashSet<>(agreed.list().stores());
        present.removeIf(each -> each != self && !network.isLive(each));
        if (!present.equals(nodes) || ++checks % CHECKS_BETWEEN_ROUNDS == 0) {
            isSettled = present.equals(nodes);
            nodes = present;
            left.clear();
            again.clear();
            all.stream()
                    .filter(each ->
                            !holdings.all().containsKey(each) && succession.ownerOf(each, Grant.NONE, true) == self)
                    .forEach(left::add);
        }
        left.addAll(again);
        again.clear();
        goOn();
    }

    /** Makes the next check start a new round. */
    void checkAllSoon() {
        checks = CHECKS_BETWEEN_ROUNDS - 1;
    }

    private void goOn() {
        while (looking < AT_ONCE && !left.isEmpty()) {
            var shard = left.remove();
            looking++;
            finder.find(shard, owner -> found(shard, owner));
        }
    }

    private void found(Shard shard, Owner owner) {
        looking--;
        if (owner instanceof Owner.Nobody) {
            again.add(shard);
        } else if (isSettled && owner instanceof Owner.There(long store)) {
            network.askToTake(store, shard);
        }
        goOn();
    }
}
