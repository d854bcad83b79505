package dev.casty.cluster.transport.netty;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.transport.handshake.HandshakeFields;
import dev.casty.cluster.transport.tls.TransportSecurity;
import io.netty.buffer.ByteBufUtil;
import java.time.Duration;
import java.util.Set;

/**
 * The addresses, timeouts, limits and security mode of a node's TCP transport. {@link #of} supplies defaults.
 *
 * @param bind the address to listen on; port 0 lets the operating system choose
 * @param advertised the address that peers dial; port 0 means the bound port
 * @param clusterId 1 to 255 bytes; nodes with another id are refused
 * @param handshakeTimeout the time allowed for connecting and the handshake; 5 s by default. If too short, loaded nodes
 *     fail to connect; if too long, idle clients hold connections for longer
 * @param maxHandshakes the limit of pending inbound handshakes; 256 by default. If too low, nodes that start together
 *     evict each other and retry; a higher limit costs memory
 * @param maxNodesPerHost the limit of inbound connections per IP address, where a reconnect replaces the node's
 *     previous connection; 256 by default. If too low, nodes on one machine or behind a NAT are refused; if too high, a
 *     machine posing as many nodes can use more memory and file descriptors
 * @param minBackoff the delay after the first failed dial, which doubles with each failure and is shortened by up to
 *     50% jitter; 50 ms by default. If too short, starting nodes are dialed needlessly; if too long, brief network
 *     faults last longer
 * @param maxBackoff the longest delay, and thus how long finding a restarted node may take; 5 s by default
 * @param idleTimeout the read-idle time after which a connection is closed, and three times the heartbeat interval; 10 s by
 *     default. If too short, GC pauses close connections; if too long, dead connections are replaced late
 * @param security the security mode
 */
public record TransportSettings(
        NodeAddress bind,
        NodeAddress advertised,
        String clusterId,
        Duration handshakeTimeout,
        int maxHandshakes,
        int maxNodesPerHost,
        Duration minBackoff,
        Duration maxBackoff,
        Duration idleTimeout,
        TransportSecurity security) {
    /** Stands for the node in logs. */
    static final String NAME = "casty";

    private static final Set<String> WILDCARD_HOSTS = Set.of("0.0.0.0", "::");

    public TransportSettings {
        if (!HandshakeFields.isHost(advertised.host())) {
            throw new IllegalArgumentException("the advertised host '" + advertised.host()
                    + "' must consist of letters, digits and . _ : % -, with a length of at most "
                    + HandshakeFields.MAX_BYTES);
        }
        if (isWildcard(advertised.host())) {
            throw new IllegalArgumentException(
                    advertised.host() + " is a wildcard address that other nodes can't dial: set advertisedHost(...)");
        }
        int idBytes = ByteBufUtil.utf8Bytes(clusterId);
        if (idBytes < 1 || idBytes > HandshakeFields.MAX_BYTES) {
            throw new IllegalArgumentException(
                    "clusterId must have 1 to " + HandshakeFields.MAX_BYTES + " bytes, but had " + idBytes);
        }
    }

    /** Whether a host stands for all addresses of the machine. */
    public static boolean isWildcard(String host) {
        return WILDCARD_HOSTS.contains(host);
    }

    /** Returns the settings of a plaintext transport that advertises its bind address. */
    public static TransportSettings loopback(String clusterId, NodeAddress bind) {
        return of(clusterId, bind, bind, new TransportSecurity.LoopbackOnly());
    }

    /** Returns settings with the default timeouts and limits. */
    public static TransportSettings of(
            String clusterId, NodeAddress bind, NodeAddress advertised, TransportSecurity security) {
        return new TransportSettings(
                bind,
                advertised,
                clusterId,
                /* handshakeTimeout= */ Duration.ofSeconds(5),
                /* maxHandshakes= */ 256,
                /* maxNodesPerHost= */ 256,
                /* minBackoff= */ Duration.ofMillis(50),
                /* maxBackoff= */ Duration.ofSeconds(5),
                /* idleTimeout= */ Duration.ofSeconds(10),
                security);
    }
}
