package dev.casty.cluster.node;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.transport.ConnectFailure;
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
final class ConnectFailureLog {
    /** Only a few founders are ever reported, so a small limit is enough. */
    private static final int MAX_NODES = 100;

    private final LongSupplier wallMillis;
    private final Map<String, Failure> failures = new ConcurrentHashMap<>();

    private record Failure(ConnectFailure cause, Instant since) {
        @Override
        public String toString() {
            return cause.text() + ", since " + since;
        }
    }

    ConnectFailureLog(LongSupplier wallMillis) {
        this.wallMillis = wallMillis;
    }

    void record(NodeAddress node, ConnectFailure cause) {
        if (failures.size() < MAX_NODES || failures.containsKey(node.toString())) {
            var now = Instant.ofEpochMilli(wallMillis.getAsLong()).truncatedTo(ChronoUnit.SECONDS);
            failures.merge(node.toString(), new Failure(cause, now), (before, _) -> new Failure(cause, before.since()));
        }
    }

    void clear(NodeAddress node) {
        failures.remove(node.toString());
    }

    /** Describes the failures of these nodes for an error message. */
    String describe(List<String> nodes) {
        return nodes.stream()
                .map(each -> each + " (" + (failures.containsKey(each) ? failures.get(each) : "no response") + ")")
                .collect(Collectors.joining(", "));
    }
}
