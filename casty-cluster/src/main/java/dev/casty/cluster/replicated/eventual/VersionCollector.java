package dev.casty.cluster.replicated.eventual;

import dev.casty.cluster.transport.Loop;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Waits, with a timeout, until the other nodes have reported their version of a {@code ONE} actor. Confined to the
 * event loop.
 */
final class VersionCollector {
    /** How long to wait before an actor starts with the versions received so far. */
    private static final long TIMEOUT_NANOS = 300_000_000;

    private final Loop loop;
    private final Map<String, Round> rounds = new HashMap<>();

    VersionCollector(Loop loop) {
        this.loop = loop;
    }

    private record Round(Set<Long> missing, Runnable callback) {}

    /** Runs {@code callback} when all these nodes have responded, or after the timeout. */
    void await(String key, Set<Long> storageIds, Runnable callback) {
        if (storageIds.isEmpty()) {
            callback.run();
            return;
        }
        var round = new Round(new HashSet<>(storageIds), callback);
        rounds.put(key, round);
        loop.schedule(TIMEOUT_NANOS, () -> {
            if (rounds.remove(key, round)) {
                callback.run();
            }
        });
    }

    void onResponse(String key, long storageId) {
        var round = rounds.get(key);
        if (round != null
                && round.missing().remove(storageId)
                && round.missing().isEmpty()) {
            rounds.remove(key);
            round.callback().run();
        }
    }
}
