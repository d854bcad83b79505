package dev.casty.cluster.transport.netty;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.transport.tls.TransportSecurity;
import java.nio.file.Path;
import java.time.Duration;

/** Builds {@link TransportSettings} with timeouts and limits that a node does not let users change. */
public final class SettingsBuilder {
    private static final TransportSettings DEFAULTS =
            TransportSettings.loopback("test", new NodeAddress("127.0.0.1", 0));

    private final String clusterId;
    private final NodeAddress bind;
    private NodeAddress advertised;
    private Duration handshakeTimeout = DEFAULTS.handshakeTimeout();
    private int maxHandshakes = DEFAULTS.maxHandshakes();
    private int maxNodesPerHost = DEFAULTS.maxNodesPerHost();
    private Duration minBackoff = DEFAULTS.minBackoff();
    private Duration maxBackoff = DEFAULTS.maxBackoff();
    private Duration idleTimeout = DEFAULTS.idleTimeout();
    private TransportSecurity security = DEFAULTS.security();

    public SettingsBuilder(String clusterId, NodeAddress bind) {
        this.clusterId = clusterId;
        this.bind = bind;
        advertised = bind;
    }

    public SettingsBuilder advertised(NodeAddress value) {
        advertised = value;
        return this;
    }

    public SettingsBuilder handshakes(Duration timeout, int max) {
        handshakeTimeout = timeout;
        maxHandshakes = max;
        return this;
    }

    public SettingsBuilder nodesPerHost(int max) {
        maxNodesPerHost = max;
        return this;
    }

    public SettingsBuilder backoff(Duration min, Duration max) {
        minBackoff = min;
        maxBackoff = max;
        return this;
    }

    public SettingsBuilder idleTimeout(Duration value) {
        idleTimeout = value;
        return this;
    }

    /** Enables {@link TransportSecurity.MutualTls} with the given PEM files. */
    public SettingsBuilder tls(Path certificate, Path key, Path authority) {
        return security(new TransportSecurity.MutualTls(
                certificate, key, authority, TransportSecurity.MutualTls.DEFAULT_RELOAD));
    }

    public SettingsBuilder insecure() {
        return security(new TransportSecurity.Insecure());
    }

    public SettingsBuilder security(TransportSecurity value) {
        security = value;
        return this;
    }

    public TransportSettings build() {
        return new TransportSettings(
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
