package dev.casty.cluster.replicas;

import dev.casty.cluster.replication.Shard;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Caches the storage ID of each shard's last known owner. Confined to the event loop. */
final class OwnerHints {
    private final Map<Shard, Long> stores = new HashMap<>();

    @Nullable
    Long of(Shard shard) {
        return stores.get(shard);
    }

    void remember(Shard shard, long store) {
        stores.put(shard, store);
    }

    void forget(Shard shard) {
        stores.remove(shard);
    }

    void forgetAllOf(long store) {
        stores.values().removeIf(each -> each == store);
    }
}
