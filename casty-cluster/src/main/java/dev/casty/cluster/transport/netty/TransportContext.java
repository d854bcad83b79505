package dev.casty.cluster.transport.netty;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.transport.ClusterIdentity;
import dev.casty.cluster.transport.RefusalReason;
import dev.casty.cluster.transport.Transport;
import dev.casty.cluster.transport.TransportCounters;
import dev.casty.cluster.transport.tls.Tls;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The state shared by the components of one transport: settings, identity, event loop, connections and counters. */
final class TransportContext {
    private static final Logger LOG = LoggerFactory.getLogger(NettyTransport.class);

    final TransportSettings settings;
    final EventLoop eventLoop;
    final NettyLoop loop;
    final ExecutorService blockingTasks;
    final Peer self;
    final @Nullable Tls tls;
    final TransportCounters counters;
    final ClusterIdentity identity;
    final RateLimitedLog complaints;
    final Endpoints endpoints = new Endpoints(this);
    final PendingHandshakes handshakes = new PendingHandshakes(this);
    final AcceptedConnections admitted;
    private final Transport.Receiver receiver;
    private volatile Predicate<NodeAddress> blocked = _ -> false;
    private volatile boolean closed;
    private long lastStamp;

    TransportContext(
            TransportSettings settings,
            EventLoop eventLoop,
            NettyLoop loop,
            ExecutorService blockingTasks,
            @Nullable Tls tls,
            TransportCounters counters,
            ClusterIdentity identity,
            Peer self,
            Transport.Receiver receiver) {
        this.settings = settings;
        this.eventLoop = eventLoop;
        this.blockingTasks = blockingTasks;
        this.tls = tls;
        this.counters = counters;
        this.identity = identity;
        this.self = self;
        this.receiver = receiver;
        this.loop = loop;
        complaints = new RateLimitedLog(TransportSettings.NAME);
        admitted = new AcceptedConnections(settings.maxNodesPerHost());
    }

    /** Returns whether a simulated partition separates this node from the address. */
    boolean isBlocked(NodeAddress address) {
        return blocked.test(address);
    }

    void block(Predicate<NodeAddress> addresses) {
        blocked = addresses;
    }

    /** Returns the next handshake sequence number. */
    long nextStamp() {
        return ++lastStamp;
    }

    /** Returns whether the peer's certificate is valid for the host. Always true without TLS. */
    boolean trusts(Channel channel, String host) {
        return tls == null || tls.isPeerValidFor(channel, host);
    }

    /** Stops notifying the receiver. */
    void close() {
        closed = true;
    }

    void notifyReceiver(Consumer<Transport.Receiver> event) {
        if (closed) {
            return;
        }
        try {
            event.accept(receiver);
        } catch (RuntimeException e) {
            LOG.error(
                    "{}: failed to handle a network event; the connection stays open."
                            + " Report this as a bug in Casty",
                    TransportSettings.NAME,
                    e);
        }
    }

    /** Counts and logs a failed handshake. */
    void refused(RefusalReason reason, String remote, String detail) {
        counters.refused(reason).increment();
        // Both are normal: dials can cross, and a name shared by several nodes includes this one.
        if (reason != RefusalReason.DUPLICATE && reason != RefusalReason.ITSELF) {
            complaints.about(reason.name(), "no connection with " + remote + ": " + reason.describe(detail));
        }
    }
}
