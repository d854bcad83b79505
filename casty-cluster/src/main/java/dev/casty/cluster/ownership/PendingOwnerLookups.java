package dev.casty.cluster.ownership;

import dev.casty.cluster.shard.Shard;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** The callbacks that are waiting for a shard's owner to be determined. Runs on the loop. */
final class PendingOwnerLookups {
    private final Map<Shard, List<Consumer<ShardOwner>>> waiting = new HashMap<>();
    private final BiConsumer<Shard, ShardOwner> observer;

    /** Creates an empty table whose observer is notified of every result. */
    PendingOwnerLookups(BiConsumer<Shard, ShardOwner> observer) {
        this.observer = observer;
    }

    /** Adds a callback, and returns whether it is the first for the shard. */
    boolean add(Shard shard, Consumer<ShardOwner> callback) {
        var callbacks = waiting.computeIfAbsent(shard, _ -> new ArrayList<>());
        callbacks.add(callback);
        return callbacks.size() == 1;
    }

    /** Completes all pending lookups of the shard. */
    void complete(Shard shard, ShardOwner owner) {
        observer.accept(shard, owner);
        var callbacks = waiting.remove(shard);
        if (callbacks != null) {
            callbacks.forEach(each -> each.accept(owner));
        }
    }
}
