package dev.casty.cluster.transport.netty;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.transport.handshake.HandshakeFields;
import dev.casty.cluster.transport.tls.TransportSecurity;
import io.netty.buffer.ByteBufUtil;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;

/**
 * The addresses, timeouts, limits and security mode of a node's TCP transport. {@link #builder} supplies defaults.
 *
 * @param name the node's name in thread names and logs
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
 * @param security the security mode; plaintext on loopback only by default
 */
public record TransportSettings(
        String name,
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

    private static final Set<String> WILDCARD_HOSTS = Set.of("0.0.0.0", "::");

    public TransportSettings {
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(bind, "bind");
        Objects.requireNonNull(security, "security");
        if (!HandshakeFields.isHost(
                Objects.requireNonNull(advertised, "advertised").host())) {
            throw new IllegalArgumentException("the advertised host '" + advertised.host()
                    + "' must consist of letters, digits and . _ : % -, with a length of at most "
                    + HandshakeFields.MAX_BYTES);
        }
        if (isWildcard(advertised.host())) {
            throw new IllegalArgumentException(
                    advertised.host() + " is a wildcard address that other nodes can't dial: set advertisedHost(...)");
        }
        int idBytes = ByteBufUtil.utf8Bytes(Objects.requireNonNull(clusterId, "clusterId"));
        if (idBytes < 1 || idBytes > HandshakeFields.MAX_BYTES) {
            throw new IllegalArgumentException(
                    "clusterId must have 1 to " + HandshakeFields.MAX_BYTES + " bytes, but had " + idBytes);
        }
        if (!handshakeTimeout.isPositive() || !minBackoff.isPositive() || !idleTimeout.isPositive()) {
            throw new IllegalArgumentException("handshakeTimeout, minBackoff and silence must be positive, but were "
                    + handshakeTimeout + ", " + minBackoff + " and " + idleTimeout);
        }
        if (maxBackoff.compareTo(minBackoff) < 0) {
            throw new IllegalArgumentException("maxBackoff must be at least minBackoff, but was " + maxBackoff
                    + " with a minBackoff of " + minBackoff);
        }
        if (maxHandshakes < 1) {
            throw new IllegalArgumentException("maxHandshakes must be at least 1, but was " + maxHandshakes);
        }
        if (maxNodesPerHost < 1) {
            throw new IllegalArgumentException("maxNodesPerHost must be at least 1, but was " + maxNodesPerHost);
        }
    }

    /** Whether a host stands for all addresses of the machine. */
    public static boolean isWildcard(String host) {
        return WILDCARD_HOSTS.contains(host);
    }

    /** Returns a builder whose advertised address defaults to the bind address. */
    public static Builder builder(String clusterId, NodeAddress bind) {
        return new Builder(clusterId, bind);
    }

    /** A builder for {@link TransportSettings}, which documents each setting. */
    public static final class Builder {
        private static final String NAME = "casty";

        private final String clusterId;
        private final NodeAddress bind;
        private NodeAddress advertised;
        private Duration handshakeTimeout = Duration.ofSeconds(5);
        private int maxHandshakes = 256;
        private int maxNodesPerHost = 256;
        private Duration minBackoff = Duration.ofMillis(50);
        private Duration maxBackoff = Duration.ofSeconds(5);
        private Duration idleTimeout = Duration.ofSeconds(10);
        private TransportSecurity security = new TransportSecurity.LoopbackOnly();

        private Builder(String clusterId, NodeAddress bind) {
            this.clusterId = clusterId;
            this.bind = bind;
            advertised = bind;
        }

        public Builder advertised(NodeAddress value) {
            advertised = value;
            return this;
        }

        public Builder handshakes(Duration timeout, int max) {
            handshakeTimeout = timeout;
            maxHandshakes = max;
            return this;
        }

        public Builder nodesPerHost(int max) {
            maxNodesPerHost = max;
            return this;
        }

        public Builder backoff(Duration min, Duration max) {
            minBackoff = min;
            maxBackoff = max;
            return this;
        }

        public Builder idleTimeout(Duration value) {
            idleTimeout = value;
            return this;
        }

        /** Enables {@link TransportSecurity.MutualTls} with the given PEM files. */
        public Builder tls(Path certificate, Path key, Path authority) {
            return security(new TransportSecurity.MutualTls(
                    certificate, key, authority, TransportSecurity.MutualTls.DEFAULT_RELOAD));
        }

        public Builder insecure() {
            return security(new TransportSecurity.Insecure());
        }

        public Builder security(TransportSecurity value) {
            security = value;
            return this;
        }

        public TransportSettings build() {
            return new TransportSettings(
                    NAME,
                    bind,
                    advertised,
                    clusterId,
                    handshakeTimeout,
                    maxHandshakes,
                    maxNodesPerHost,
                    minBackoff,
                    maxBackoff,
                    idleTimeout,
                    security);
        }
    }
}
