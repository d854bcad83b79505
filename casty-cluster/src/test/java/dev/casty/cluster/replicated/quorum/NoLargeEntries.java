package dev.casty.cluster.replicated.quorum;

import dev.casty.cluster.shard.Shard;

/** A network that sends every entry at once. */
public class NoLargeEntries implements LargeEntries {

    @Override
    public long sendProgress(long store, Shard shard) {
        return 0;
    }

    @Override
    public long receiveProgress(long store) {
        return 0;
    }
}
