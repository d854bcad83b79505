package dev.casty.cluster.hosting;

import dev.casty.cluster.shard.Shard;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the types of actors that ran on this node, which it needs to forward their late messages. It holds the most
 * recently created actors, and all actors of each shard's last handover, because other nodes may have a route to any of
 * them. Confined to the event loop.
 *
 * @param <T> an actor's type. A reference to its target would keep the actor's cell in memory
 */
final class ForwardingTable<T> {
    static final int MAX_RECENT = 10_000;

    private final LinkedHashMap<String, T> recent = new LinkedHashMap<>();
    private final Map<Shard, Map<String, T>> handedOver = new HashMap<>();

    void onCreated(Shard shard, String key, T type) {
        recent.put(key, type);
        if (recent.size() > MAX_RECENT) {
            recent.pollFirstEntry();
        }
        var former = handedOver.get(shard);
        if (former != null) {
            former.remove(key);
        }
    }

    /** Forgets an actor that was created here and has been deleted. */
    void onDeleted(String key) {
        recent.remove(key);
    }

    /** Forgets the shard's previous handover, so that the table doesn't grow with the number of moves. */
    void startHandover(Shard shard) {
        handedOver.remove(shard);
    }

    void onHandedOver(Shard shard, String key, T type) {
        handedOver.computeIfAbsent(shard, _ -> new HashMap<>()).put(key, type);
    }

    @Nullable
    T typeOf(Shard shard, String key) {
        var type = recent.get(key);
        return type == null ? handedOver.getOrDefault(shard, Map.of()).get(key) : type;
    }

    int recentCount() {
        return recent.size();
    }
}
