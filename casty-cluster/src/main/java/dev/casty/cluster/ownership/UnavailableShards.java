package dev.casty.cluster.ownership;

import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.transport.Loop;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the shards whose last lookup on this node has failed, for its health. It repeats those lookups, a few at a
 * time, so that a report ends without traffic. Runs on the loop.
 */
final class UnavailableShards {
    private static final int MAX_RETRIES_PER_CHECK = 4;

    private final Loop loop;
    private final OwnershipSettings settings;
    /** In the order of their next retries. */
    private final LinkedHashMap<Shard, Failure> failures = new LinkedHashMap<>();

    private volatile @Nullable ServiceGap gap;

    private record Failure(String reason, long sinceNanos, long lastNanos) {}

    UnavailableShards(Loop loop, OwnershipSettings settings) {
        this.loop = loop;
        this.settings = settings;
    }

    void onLookup(Shard shard, ShardOwner result) {
        var before = failures.remove(shard);
        if (result instanceof ShardOwner.Unavailable(var reason)) {
            long now = loop.nanoTime();
            failures.put(shard, new Failure(reason, before == null ? now : before.sinceNanos(), now));
        }
    }

    /** Called periodically. A failover is not reported, because it takes less than the takeover time. */
    void check(Consumer<Shard> lookUp) {
        long now = loop.nanoTime();
        failures.entrySet().stream()
                .takeWhile(each -> now - each.getValue().lastNanos() > settings.leaseNanos())
                .limit(MAX_RETRIES_PER_CHECK)
                .map(Map.Entry::getKey)
                .toList()
                .forEach(lookUp);
        var lasting = failures.entrySet().stream()
                .filter(each -> each.getValue().lastNanos() - each.getValue().sinceNanos() > settings.takeoverNanos())
                .toList();
        if (lasting.isEmpty()) {
            gap = null;
            return;
        }
        var latest = lasting.getLast();
        gap = new ServiceGap(
                "the actors of " + lasting.size() + " shards don't answer, such as " + latest.getKey() + ", because "
                        + latest.getValue().reason(),
                latest.getValue().sinceNanos(),
                false);
    }

    Set<Shard> shards() {
        return failures.keySet();
    }

    /** Returns the result of the last check. Thread-safe. */
    Optional<ServiceGap> gap() {
        return Optional.ofNullable(gap);
    }
}
