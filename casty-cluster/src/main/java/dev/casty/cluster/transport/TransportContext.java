package dev.casty.cluster.transport;

import dev.casty.cluster.membership.Peer;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The state shared by the components of one transport: settings, identity, event loop, counters and receiver. */
final class TransportContext {
    private static final Logger LOG = LoggerFactory.getLogger(NettyTransport.class);

    final TransportSettings settings;
    final EventLoop eventLoop;
    final NettyLoop loop;
    final BlockingTasks blockingTasks;
    final Peer self;
    final @Nullable Tls tls;
    final Counters counters;
    final Origin origin;
    final RateLimitedLog complaints;
    private final Transport.Receiver receiver;
    private volatile Partition cut = Partition.NONE;
    private volatile boolean closed;
    private long greetings;

    TransportContext(
            TransportSettings settings,
            EventLoop eventLoop,
            NettyLoop loop,
            BlockingTasks blockingTasks,
            @Nullable Tls tls,
            Counters counters,
            Origin origin,
            Peer self,
            Transport.Receiver receiver) {
        this.settings = settings;
        this.eventLoop = eventLoop;
        this.blockingTasks = blockingTasks;
        this.tls = tls;
        this.counters = counters;
        this.origin = origin;
        this.self = self;
        this.receiver = receiver;
        this.loop = loop;
        complaints = new RateLimitedLog(settings.name());
    }

    Partition cut() {
        return cut;
    }

    void cut(Partition changed) {
        cut = changed;
    }

    /** Returns the next handshake sequence number. */
    long nextStamp() {
        return ++greetings;
    }

    /** Returns whether the peer's certificate is valid for the host. Always true without TLS. */
    boolean trusts(Channel channel, String host) {
        return tls == null || Tls.isProved(channel, host);
    }

    /** Stops notifying the receiver. */
    void close() {
        closed = true;
    }

    void tell(Consumer<Transport.Receiver> news) {
        if (closed) {
            return;
        }
        try {
            news.accept(receiver);
        } catch (RuntimeException e) {
            LOG.error("{}: failed to handle a network event; the connection stays open", settings.name(), e);
        }
    }

    /** Counts and logs a failed handshake. */
    void refused(Refusal reason, String with, String detail) {
        counters.refused(reason);
        // Both are normal: dials can cross, and a name shared by several nodes includes this one.
        if (reason != Refusal.DUPLICATE && reason != Refusal.ITSELF) {
            complaints.about(reason.name(), "no connection with " + with + ": " + reason.describe(detail));
        }
    }
}
