package dev.casty.cluster.transport;

import java.util.Map;

/**
 * A snapshot of a transport's connection and traffic counters. All but {@code open} are cumulative.
 *
 * @param open open connections, including those still in the handshake
 * @param accepted inbound connections that were adopted
 * @param dialed outbound connections that were adopted
 * @param refused failed handshakes by reason, regardless of which side refused
 * @param malformed connections closed for a protocol violation after the handshake
 * @param truncated connections that ended in the middle of a frame
 * @param dropped frames dropped because their lane was full or connecting failed
 * @param bytesIn frame bytes received, including headers
 * @param bytesOut frame bytes written, including headers
 */
public record TransportCounters(
        long open,
        long accepted,
        long dialed,
        Map<RefusalReason, Long> refused,
        long malformed,
        long truncated,
        Map<Lane, Long> dropped,
        long bytesIn,
        long bytesOut) {
    public TransportCounters {
        refused = Map.copyOf(refused);
        dropped = Map.copyOf(dropped);
    }

    public long refused(RefusalReason reason) {
        return refused.getOrDefault(reason, 0L);
    }

    public long dropped(Lane lane) {
        return dropped.getOrDefault(lane, 0L);
    }
}
