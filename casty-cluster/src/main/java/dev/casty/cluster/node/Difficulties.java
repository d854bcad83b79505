package dev.casty.cluster.node;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.transport.Unreached;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Records, for each unreachable node, why the last connection attempt failed and since when attempts have been failing.
 * Thread-safe.
 */
final class Difficulties {
    /** Only a few founders are ever reported, so a small limit is enough. */
    private static final int MAX_NODES = 100;

    private final LongSupplier wallMillis;
    private final Map<NodeAddress, Difficulty> known = new ConcurrentHashMap<>();

    private record Difficulty(Unreached why, Instant since) {
        @Override
        public String toString() {
            return why.text() + ", since " + since;
        }
    }

    Difficulties(LongSupplier wallMillis) {
        this.wallMillis = wallMillis;
    }

    void met(NodeAddress node, Unreached why) {
        if (known.size() < MAX_NODES || known.containsKey(node)) {
            var now = Instant.ofEpochMilli(wallMillis.getAsLong()).truncatedTo(ChronoUnit.SECONDS);
            known.merge(node, new Difficulty(why, now), (before, any) -> new Difficulty(why, before.since()));
        }
    }

    void over(NodeAddress node) {
        known.remove(node);
    }

    /** Describes the failures of these nodes for an error message. */
    String with(List<NodeAddress> nodes) {
        return nodes.stream()
                .map(each -> each + " (" + (known.containsKey(each) ? known.get(each) : "no response") + ")")
                .collect(Collectors.joining(", "));
    }
}
