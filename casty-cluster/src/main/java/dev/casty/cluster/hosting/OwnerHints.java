package dev.casty.cluster.hosting;

import dev.casty.cluster.shard.Shard;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Caches the storage ID of each shard's last known owner. Confined to the event loop. */
public final class OwnerHints {
    private final Map<Shard, Long> owners = new HashMap<>();

    @Nullable
    Long get(Shard shard) {
        return owners.get(shard);
    }

    void put(Shard shard, long storageId) {
        owners.put(shard, storageId);
    }

    void remove(Shard shard) {
        owners.remove(shard);
    }

    void removeOwner(long storageId) {
        owners.values().removeIf(each -> each == storageId);
    }
}
