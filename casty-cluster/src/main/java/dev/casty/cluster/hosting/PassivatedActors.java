package dev.casty.cluster.hosting;

import dev.casty.cluster.shard.Shard;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the types of the passivated actors that aren't keyed, because other nodes still send their messages here by
 * name. When the table is full, it forgets the oldest actors, but only after all peers have dropped their routes to
 * them. The next message then locates the actor again, which reactivates it. Confined to the event loop.
 *
 * @param <T> an actor's type
 */
final class PassivatedActors<T> {
    static final long MAX_BYTES = 16 * 1024 * 1024;

    private static final int OVERHEAD_BYTES = 200;
    private static final int BATCH_SIZE = 4_096;

    private final long maxBytes;
    private final Routes<T> routes;
    /** Oldest first. */
    private final Map<String, Passivated<T>> byKey = new LinkedHashMap<>();

    private final Map<Shard, Map<String, T>> byShard = new HashMap<>();
    private long bytes;
    private boolean evicting;

    /** The other nodes' routes to the actors. */
    interface Routes<T> {
        /** Invalidates the routes, and runs the callback once the messages that have used them have arrived. */
        void invalidate(List<Passivated<T>> actors, Runnable onInvalidated);
    }

    record Passivated<T>(Shard shard, String key, T type) {}

    PassivatedActors(long maxBytes, Routes<T> routes) {
        this.maxBytes = maxBytes;
        this.routes = routes;
    }

    void add(Shard shard, String key, T type) {
        remove(key);
        byKey.put(key, new Passivated<>(shard, key, type));
        byShard.computeIfAbsent(shard, _ -> new HashMap<>()).put(key, type);
        bytes += key.length() + OVERHEAD_BYTES;
        evictIfFull();
    }

    private void evictIfFull() {
        if (evicting || bytes <= maxBytes) {
            return;
        }
        evicting = true;
        var oldest = byKey.values().stream()
                .limit(Math.min(BATCH_SIZE, Math.ceilDiv(byKey.size(), 2)))
                .toList();
        routes.invalidate(oldest, () -> {
            // An actor that has run again in the meantime may have new routes.
            oldest.stream().filter(each -> byKey.get(each.key()) == each).forEach(each -> remove(each.key()));
            evicting = false;
            evictIfFull();
        });
    }

    void remove(String key) {
        var removed = byKey.remove(key);
        if (removed != null) {
            bytes -= key.length() + OVERHEAD_BYTES;
            byShard.computeIfPresent(removed.shard(), (_, keys) -> {
                keys.remove(key);
                return keys.isEmpty() ? null : keys;
            });
        }
    }

    void removeAll(Shard shard) {
        List.copyOf(byShard.getOrDefault(shard, Map.of()).keySet()).forEach(this::remove);
    }

    void forEachIn(Shard shard, BiConsumer<String, T> action) {
        byShard.getOrDefault(shard, Map.of()).forEach(action);
    }

    @Nullable
    T typeOf(String key) {
        var passivated = byKey.get(key);
        return passivated == null ? null : passivated.type();
    }
}
