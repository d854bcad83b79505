package dev.casty.cluster.hosting;

import dev.casty.cluster.shard.Shard;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A map by actor key that also lists the values of one shard, without visiting those of other shards. Hundreds of
 * shards move when a node joins or leaves, so there is deliberately no way to iterate over all values. Confined to the
 * event loop unless stated otherwise.
 */
final class ShardIndex<V extends ShardIndex.Entry> {
    private final Map<String, V> byKey = new ConcurrentHashMap<>();
    private final Map<Shard, List<V>> byShard = new HashMap<>();

    /** A value, which knows its position in its shard's list, so that it needs no second map entry. */
    abstract static class Entry {
        private final Shard shard;
        private int position;

        Entry(Shard shard) {
            this.shard = shard;
        }

        final Shard shard() {
            return shard;
        }
    }

    /** Returns the value of a key, or null. Thread-safe. */
    @Nullable
    V get(String key) {
        return byKey.get(key);
    }

    void put(String key, V value) {
        unlist(byKey.put(key, value));
        var values = byShard.computeIfAbsent(value.shard(), _ -> new ArrayList<>());
        setPosition(value, values.size());
        values.add(value);
    }

    void remove(String key) {
        unlist(byKey.remove(key));
    }

    /** Fills the entry's position with the last value of its shard. */
    private void unlist(@Nullable Entry removed) {
        if (removed != null) {
            byShard.computeIfPresent(removed.shard, (_, values) -> {
                var last = values.removeLast();
                if (last != removed) {
                    values.set(removed.position, last);
                    setPosition(last, removed.position);
                }
                return values.isEmpty() ? null : values;
            });
        }
    }

    private static void setPosition(Entry entry, int position) {
        entry.position = position;
    }

    /** Returns a snapshot of a shard's values. */
    List<V> valuesOf(Shard shard) {
        return List.copyOf(byShard.getOrDefault(shard, List.of()));
    }

    int sizeOf(Shard shard) {
        return byShard.getOrDefault(shard, List.of()).size();
    }
}
