package dev.casty.cluster.hosting;

import dev.casty.cluster.quorum.Shard;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A map by actor key that also lists the values of one shard, without visiting those of other shards. Hundreds of
 * shards move when a node joins or leaves, so there is deliberately no way to iterate over all values. Confined to the
 * event loop unless stated otherwise.
 */
final class ShardIndex<V> {
    private final Function<V, Shard> shardOf;
    private final Map<String, V> byKey = new ConcurrentHashMap<>();
    private final Map<Shard, Map<String, V>> byShard = new HashMap<>();

    /** Creates an empty index. All values of one key must have the same shard. */
    ShardIndex(Function<V, Shard> shardOf) {
        this.shardOf = shardOf;
    }

    /** Returns the value of a key, or null. Thread-safe. */
    @Nullable
    V get(String key) {
        return byKey.get(key);
    }

    void put(String key, V value) {
        byKey.put(key, value);
        byShard.computeIfAbsent(shardOf.apply(value), any -> new HashMap<>()).put(key, value);
    }

    void remove(String key) {
        var removed = byKey.remove(key);
        if (removed != null) {
            byShard.computeIfPresent(shardOf.apply(removed), (any, values) -> {
                values.remove(key);
                return values.isEmpty() ? null : values;
            });
        }
    }

    /** Returns a snapshot of a shard's values. */
    List<V> valuesOf(Shard shard) {
        return List.copyOf(byShard.getOrDefault(shard, Map.of()).values());
    }

    int sizeOf(Shard shard) {
        return byShard.getOrDefault(shard, Map.of()).size();
    }
}
