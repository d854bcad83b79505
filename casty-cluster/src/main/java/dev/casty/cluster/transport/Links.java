package dev.casty.cluster.transport;

import dev.casty.cluster.NodeAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** The registry of a node's {@link Link} objects, one per remote address. */
final class Links {
    private static final long SWEEP_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final TransportContext shared;
    private final Map<NodeAddress, Link> links = new ConcurrentHashMap<>();

    Links(TransportContext shared) {
        this.shared = shared;
    }

    /** Returns the endpoint for an address, creating it if necessary. Thread-safe. */
    Link to(NodeAddress address) {
        var known = links.get(address);
        return known != null ? known : links.computeIfAbsent(address, each -> new Link(shared, this, each));
    }

    /** Periodically discards idle endpoints, so that short-lived addresses don't leak memory. */
    void sweep() {
        links.values().removeIf(Link::retire);
        shared.loop.schedule(SWEEP_NANOS, this::sweep);
    }

    void retry() {
        links.values().forEach(Link::retry);
    }

    void close() {
        links.values().forEach(Link::close);
    }
}
