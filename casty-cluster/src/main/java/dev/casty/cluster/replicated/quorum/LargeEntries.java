package dev.casty.cluster.replicated.quorum;

import dev.casty.cluster.shard.Shard;
import dev.casty.journal.Entry;
import java.util.List;

/** Reports on large entries on their way to or from a store's node. */
public interface LargeEntries {

    /** Returns whether the node's version accepts these entries, and reports the key if it doesn't. */
    boolean canSend(long store, String key, List<Entry> entries);

    /** Returns a number that changes while a shard's messages advance behind a large entry, or 0 if none are waiting. */
    long sendProgress(long store, Shard shard);

    /** Returns a number that changes while large entries arrive from the node. */
    long receiveProgress(long store);
}
