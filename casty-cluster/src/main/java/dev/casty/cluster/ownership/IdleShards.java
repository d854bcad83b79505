package dev.casty.cluster.ownership;

import dev.casty.cluster.replication.Shard;
import dev.casty.cluster.replication.Store;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Gets idle shards an owner, so that their lost replicas are replaced. Only an owner re-replicates a shard, and a shard
 * whose owner has failed would otherwise have none until its next message, while another disk could fail. Whenever the
 * roster changes, each node therefore resolves the owners of all shards that it stores, a few at a time.
 */
final class IdleShards {
    private static final int AT_ONCE = 16;

    private final OwnerFinder finder;
    private final AgreedStores agreed;
    private final Store copies;
    private final Deque<Shard> left = new ArrayDeque<>();
    private SortedSet<Long> stores = new TreeSet<>();

    IdleShards(OwnerFinder finder, AgreedStores agreed, Store copies) {
        this.finder = finder;
        this.agreed = agreed;
        this.copies = copies;
    }

    /** Called periodically to resolve the next batch. */
    void check() {
        if (!agreed.list().stores().equals(stores)) {
            stores = agreed.list().stores();
            left.clear();
            copies.shards().stream()
                    .filter(each -> !each.isOfSingletons())
                    .sorted()
                    .forEach(left::add);
        }
        for (int i = Math.min(AT_ONCE, left.size()); i > 0; i--) {
            var shard = left.remove();
            finder.find(shard, owner -> {
                if (owner instanceof Owner.Nobody) {
                    left.add(shard);
                }
            });
        }
    }
}
