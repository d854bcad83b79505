package dev.casty.cluster.placement;

import dev.casty.cluster.HashRing;
import dev.casty.cluster.shard.Shard;
import java.util.List;
import java.util.Set;

/**
 * The consistent hash ring that gives each shard its order of preference among stores. Every release uses the same
 * ring. An instance only caches it between rosters, because adding one store is far cheaper than building a ring.
 */
final class StoreRing {
    private final HashRing ring = new HashRing();
    private Set<Long> onRing = Set.of();

    /** Returns the first {@code count} of some stores in a shard's order of preference. The set must not change. */
    List<Long> firstOf(Set<Long> stores, Shard shard, int count) {
        update(stores);
        return ring.preferenceList(shard.toString(), count).stream()
                .map(each -> Long.parseUnsignedLong(each, 16))
                .toList();
    }

    private void update(Set<Long> stores) {
        if (onRing != stores) {
            onRing.stream().filter(each -> !stores.contains(each)).forEach(each -> ring.removeNode(nameOf(each)));
            stores.forEach(each -> ring.addNode(nameOf(each)));
            onRing = stores;
        }
    }

    private static String nameOf(long store) {
        return Long.toHexString(store);
    }
}
