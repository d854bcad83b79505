package dev.casty.cluster.transport.netty;

import dev.casty.cluster.NodeAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** The registry of a node's {@link Endpoint} objects, one per remote address. */
final class Endpoints {
    private static final long SWEEP_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final TransportContext transport;
    private final Map<NodeAddress, Endpoint> endpoints = new ConcurrentHashMap<>();

    Endpoints(TransportContext transport) {
        this.transport = transport;
    }

    /** Returns the endpoint for an address, creating it if necessary. Thread-safe. */
    Endpoint to(NodeAddress address) {
        var known = endpoints.get(address);
        return known != null ? known : endpoints.computeIfAbsent(address, each -> new Endpoint(transport, each));
    }

    /** Periodically discards idle endpoints, so that short-lived addresses don't leak memory. */
    void sweep() {
        endpoints.values().removeIf(Endpoint::retire);
        transport.loop.schedule(SWEEP_NANOS, this::sweep);
    }

    void retry() {
        endpoints.values().forEach(Endpoint::retry);
    }

    void close() {
        endpoints.values().forEach(Endpoint::close);
    }
}
