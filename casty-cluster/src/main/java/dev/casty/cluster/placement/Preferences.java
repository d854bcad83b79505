package dev.casty.cluster.placement;

import dev.casty.cluster.shard.Shard;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/**
 * Each shard's order of preference among the stores that may hold it. Shards are identified by their index in the
 * group. An order is computed only as far as it is read, because most shards get one of their first choices.
 */
final class Preferences {
    private static final int FIRST_CHOICES = 4;

    private final StoreRing ring;
    private final Set<Long> stores;
    private final List<Shard> shards;
    private final List<List<Long>> computed;

    Preferences(StoreRing ring, Set<Long> stores, List<Shard> shards) {
        this.ring = ring;
        this.stores = stores;
        this.shards = shards;
        computed = new ArrayList<>(Collections.nCopies(shards.size(), List.of()));
    }

    Set<Long> stores() {
        return stores;
    }

    int shardCount() {
        return shards.size();
    }

    /** Returns the store at a rank, where 0 is the shard's first choice. */
    long at(int shard, int rank) {
        if (rank >= computed.get(shard).size()) {
            computed.set(shard, ring.firstOf(stores, shards.get(shard), Math.max(FIRST_CHOICES, 2 * rank)));
        }
        return computed.get(shard).get(rank);
    }

    /** Offers each shard its first choice, then each remaining shard its second, and so on. Returns those left over. */
    List<Integer> offerByRank(Offer offer) {
        var remaining = new ArrayList<Integer>();
        for (int shard = 0; shard < shards.size(); shard++) {
            remaining.add(shard);
        }
        for (int rank = 0; rank < stores.size() && !remaining.isEmpty(); rank++) {
            var declined = new ArrayList<Integer>();
            for (int shard : remaining) {
                if (!offer.accept(shard, at(shard, rank))) {
                    declined.add(shard);
                }
            }
            remaining = declined;
        }
        return remaining;
    }

    /** Gives a store to a shard if the rules allow it, and returns whether it has. */
    interface Offer {
        boolean accept(int shard, long store);
    }
}
