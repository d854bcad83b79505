package dev.casty.cluster.replicas;

import dev.casty.cluster.transport.Loop;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Waits, with a timeout, until the other nodes have reported their version of a {@code ONE} actor. Confined to the
 * event loop.
 */
final class CopyGathering {
    /** How long to wait before an actor starts with the versions received so far. */
    private static final long GATHER_NANOS = 300_000_000;

    private final Loop loop;
    private final Map<String, Gathering> gatherings = new HashMap<>();

    CopyGathering(Loop loop) {
        this.loop = loop;
    }

    private record Gathering(Set<Long> missing, Runnable then) {}

    /** Runs {@code callback} when all these nodes have responded, or after the timeout. */
    void await(String key, Set<Long> stores, Runnable then) {
        if (stores.isEmpty()) {
            then.run();
            return;
        }
        var gathering = new Gathering(new HashSet<>(stores), then);
        gatherings.put(key, gathering);
        loop.schedule(GATHER_NANOS, () -> {
            if (gatherings.remove(key, gathering)) {
                then.run();
            }
        });
    }

    void heard(String key, long store) {
        var gathering = gatherings.get(key);
        if (gathering != null
                && gathering.missing().remove(store)
                && gathering.missing().isEmpty()) {
            gatherings.remove(key);
            gathering.then().run();
        }
    }
}
