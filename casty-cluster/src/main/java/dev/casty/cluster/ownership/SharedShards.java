package dev.casty.cluster.ownership;

import dev.casty.cluster.replication.Shard;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Sees to it that each shard of a journal that all nodes share has an owner, though nobody sends its actors anything: some of them may want to be woken, and the journal
 * is asked for those by the owner alone. Each node takes what falls to it, some at a time: when the nodes are others than before, and now and then, because an owner may lose
 * a shard and live.
 *
 * <p>A node whose lease has ended is still named as the owner of what it had, and nobody may take that from it as long as it lives. It does not look at shards that fall to
 * others. So the node to which such a shard falls asks it to look after the shard: it takes the shard once more, and gives it away.
 *
 * <p>On the loop.
 */
final class SharedShards {
    /** Each takes some questions to the authority, and this node's lease has to be renewed between them: if more wait there than it answers in time, all that the node owns is lost. */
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
    /** Those that could have no owner yet. */
    private final List<Shard> again = new ArrayList<>();
    /** How many are looked at just now. */
    private int looking;

    private Set<Long> nodes = Set.of();
    private int checks;
    /** Whether the nodes are those of the last round, so that their owners have had time to give shards away. */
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

    /** Time passes. */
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
