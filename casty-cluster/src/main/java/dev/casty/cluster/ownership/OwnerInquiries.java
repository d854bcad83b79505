package dev.casty.cluster.ownership;

import dev.casty.cluster.replication.Shard;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The callbacks that are waiting for a shard's owner to be determined. Runs on the loop. */
final class OwnerInquiries {
    private final Map<Shard, List<Consumer<Owner>>> waiting = new HashMap<>();

    /** Adds a callback, and returns whether it is the first for the shard. */
    boolean add(Shard shard, Consumer<Owner> asker) {
        var askers = waiting.computeIfAbsent(shard, any -> new ArrayList<>());
        askers.add(asker);
        return askers.size() == 1;
    }

    /** Completes all pending lookups of the shard. */
    void answer(Shard shard, Owner owner) {
        var askers = waiting.remove(shard);
        if (askers != null) {
            askers.forEach(each -> each.accept(owner));
        }
    }
}
