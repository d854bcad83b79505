package dev.casty.runtime.durable.effects.context;

import dev.casty.runtime.actor.turn.RequestOutcome;
import java.util.LinkedHashMap;
import java.util.function.Supplier;

/**
 * Remembers when retried handlers first made their {@code once} requests, for actors that aren't durable. Durable ones
 * store that in their state. A failing handler renews its entry with each attempt. Thread-safe.
 */
public final class RequestAges {
    private static final int MAX_REQUESTS = 10_000;

    private final LinkedHashMap<Object, First> requests = new LinkedHashMap<>();

    private record First(long millis, Supplier<RequestOutcome> outcome) {}

    /** Returns how many milliseconds ago an earlier request with this key may have taken effect, or 0. */
    public synchronized long of(Object key, Supplier<RequestOutcome> outcome, long nowMillis) {
        var earlier = requests.remove(key);
        if (earlier != null && earlier.outcome.get().mayHaveChangedReceiver()) {
            requests.put(key, earlier);
            return Math.max(1, nowMillis - earlier.millis);
        }
        requests.put(key, new First(nowMillis, outcome));
        if (requests.size() > MAX_REQUESTS) {
            requests.pollFirstEntry();
        }
        return 0;
    }
}
