package dev.casty.cluster.replicated.quorum;

import dev.casty.cluster.shard.Shard;

/** Reports on large entries on their way to or from a store's node. */
public interface LargeEntries {

    /** Returns a number that changes while a shard's messages advance behind a large entry, or 0 if none are waiting. */
    long sendProgress(long store, Shard shard);

    /** Returns a number that changes while large entries arrive from the node. */
    long receiveProgress(long store);
}
