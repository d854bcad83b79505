package dev.casty.cluster.replicated.quorum;

import dev.casty.cluster.shard.Shard;
import dev.casty.journal.Entry;
import java.util.List;

/** A network that accepts every entry and sends it at once. */
public class NoLargeEntries implements LargeEntries {
    @Override
    public boolean canSend(long store, String key, List<Entry> entries) {
        return true;
    }

    @Override
    public long sendProgress(long store, Shard shard) {
        return 0;
    }

    @Override
    public long receiveProgress(long store) {
        return 0;
    }
}
