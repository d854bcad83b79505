package dev.casty.cluster.replicated.quorum;

import dev.casty.cluster.shard.Shard;
import dev.casty.journal.Entry;
import java.util.List;

/** Reports on large entries on their way to or from a store's node. */
public interface LargeEntries {

    /** Returns whether the node's version accepts these entries, and reports the key if it doesn't. */
    default boolean canSend(long store, String key, List<Entry> entries) {
        return true;
    }

    /** Returns a number that changes while a shard's messages advance behind a large entry, or 0 if none are waiting. */
    default long sendProgress(long store, Shard shard) {
        return 0;
    }

    /** Returns a number that changes while large entries arrive from the node. */
    default long receiveProgress(long store) {
        return 0;
    }
}
