package dev.casty.cluster.placement;

/**
 * Chooses the owners of a group of shards by consistent hashing with bounded loads (Mirrokni, Thorup and Zadimoghaddam,
 * SODA 2018), with a lower bound as well. Most shards get their first choice, so a change of the stores moves few.
 */
final class OwnerChoice {
    private final Preferences preferences;
    private final long[] owners;
    private final Loads loads = new Loads();

    private OwnerChoice(Preferences preferences) {
        this.preferences = preferences;
        owners = new long[preferences.shardCount()];
    }

    /** Returns the owner of each shard. */
    static long[] of(Preferences preferences) {
        var choice = new OwnerChoice(preferences);
        int shards = preferences.shardCount();
        int stores = preferences.stores().size();
        choice.assignUpTo(Loads.limitFor(Math.ceilDiv(shards, stores)));
        choice.raiseTo(Math.max(1, shards / (2 * stores)));
        return choice.owners;
    }

    /** No shard is left over, because the limits add up to at least the number of shards. */
    private void assignUpTo(int limit) {
        preferences.offerByRank((shard, store) -> {
            boolean hasRoom = loads.of(store) < limit;
            if (hasRoom) {
                assign(shard, store);
            }
            return hasRoom;
        });
    }

    /** A store below the minimum takes the shards for which it ranks highest, from owners that can spare one. */
    private void raiseTo(int minimum) {
        for (int rank = 0; rank < preferences.stores().size() && isAnyBelow(minimum); rank++) {
            for (int shard = 0; shard < owners.length; shard++) {
                long store = preferences.at(shard, rank);
                if (loads.of(store) < minimum && loads.of(owners[shard]) > minimum) {
                    loads.remove(owners[shard]);
                    assign(shard, store);
                }
            }
        }
    }

    private boolean isAnyBelow(int minimum) {
        return preferences.stores().stream().anyMatch(each -> loads.of(each) < minimum);
    }

    private void assign(int shard, long store) {
        owners[shard] = store;
        loads.add(store);
    }
}
