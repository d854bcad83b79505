package dev.casty.cluster.node;

import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.authority.Authority;
import dev.casty.cluster.certificates.Credentials;
import dev.casty.cluster.sharedjournal.identity.NodeIdentity;
import dev.casty.cluster.sharedjournal.identity.PeerVerifier;
import dev.casty.cluster.sharedjournal.identity.PublishedIdentities;
import dev.casty.cluster.transport.Loop;
import dev.casty.cluster.transport.netty.TransportSettings;
import dev.casty.cluster.transport.tls.TransportSecurity;
import dev.casty.journal.JournalException;
import dev.casty.journal.SharedJournal;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Derives a node's advertised address and its security mode from its configuration. A node that other machines can
 * reach needs neither a host nor certificates if it has a shared journal, which then supplies both.
 */
final class NodeSecurity {
    /** For a transport that authenticates its peers by other means, or not at all. */
    static final NodeSecurity EXPLICIT = new NodeSecurity(null);

    private static final Logger LOG = LoggerFactory.getLogger(NodeSecurity.class);
    private static final long REFRESH_NANOS = Duration.ofSeconds(5).toNanos();

    private final @Nullable Generated generated;

    private record Generated(Credentials credentials, PeerVerifier verifier) {}

    private NodeSecurity(@Nullable Generated generated) {
        this.generated = generated;
    }

    static NodeSecurity of(ClusterConfig config) {
        var bind = new InetSocketAddress(config.bindHost(), config.port());
        if (config.tls() != null
                || config.insecure()
                || !(config.journal() instanceof SharedJournal)
                || bind.isUnresolved()
                || bind.getAddress().isLoopbackAddress()) {
            return EXPLICIT;
        }
        var credentials = NodeIdentity.generate();
        return new NodeSecurity(new Generated(credentials, new PeerVerifier(credentials.certificate())));
    }

    /** Returns the transport's settings. May block while it asks the journal for its route. */
    TransportSettings transportSettings(ClusterConfig config) {
        var bind = new NodeAddress(config.bindHost(), config.port());
        return TransportSettings.of(config.clusterId(), bind, advertised(config), security(config));
    }

    private TransportSecurity security(ClusterConfig config) {
        var tls = config.tls();
        if (generated != null) {
            var own = generated.credentials();
            return new TransportSecurity.Pinned(own.certificate(), own.key(), generated.verifier()::accepts);
        } else if (tls != null) {
            return new TransportSecurity.MutualTls(
                    tls.certificate(), tls.key(), tls.authority(), TransportSecurity.MutualTls.DEFAULT_RELOAD);
        }
        return config.insecure() ? new TransportSecurity.Insecure() : new TransportSecurity.LoopbackOnly();
    }

    private static NodeAddress advertised(ClusterConfig config) {
        var configured = config.advertisedAddress();
        if (config.advertisedHost() != null
                || !TransportSettings.isWildcard(config.bindHost())
                || !(config.journal() instanceof SharedJournal journal)) {
            return configured;
        }
        var local = journal.localAddress().orElse(null);
        if (local == null) {
            return configured; // which the settings reject, with the advice to set the host
        } else if (local.isLoopbackAddress()) {
            LOG.warn(
                    "This node advertises {}, because it reaches its shared journal through that address. Nodes on"
                            + " other machines can't connect to it. If there are any, set advertisedHost",
                    local.getHostAddress());
        }
        return new NodeAddress(local.getHostAddress(), configured.port());
    }

    /**
     * Publishes a generated identity, and keeps it published while the loop runs. Must precede the first connection.
     *
     * @throws JournalException if the journal is unavailable
     */
    void publish(StorageMode mode, NodeAddress self, Loop loop) {
        if (generated == null || !(mode instanceof StorageMode.WithSharedJournal shared)) {
            return;
        }
        // Not the configured authority, if there is one: access to the journal is what a member has to prove.
        var registers = Authority.in(shared.view().journal());
        var identities = new PublishedIdentities(
                registers, generated.credentials().certificate(), self.toString(), loop::nanoTime);
        try {
            identities.refresh().join();
        } catch (CompletionException e) {
            throw new JournalException(
                    self + " can't publish its identity in the shared journal: " + e.getCause(), e.getCause());
        }
        generated.verifier().use(identities);
        refreshLater(identities, loop);
    }

    /** A failure needs no report of its own, because the node's lease fails with it. */
    private static void refreshLater(PublishedIdentities identities, Loop loop) {
        loop.execute(() -> loop.schedule(REFRESH_NANOS, () -> {
            var _ = identities.refresh().whenComplete((done, failure) -> refreshLater(identities, loop));
        }));
    }
}
