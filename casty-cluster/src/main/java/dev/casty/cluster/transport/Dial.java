package dev.casty.cluster.transport;

import dev.casty.Cancellable;
import dev.casty.cluster.NodeAddress;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to connect to a node: resolves its host name, then tries each IP address until a handshake succeeds.
 *
 * <p>A name may resolve to many nodes, including dead ones and this node itself. All addresses share one deadline, and
 * the outcome is reported to the {@link Link} once. Confined to the event loop.
 */
final class Dial {
    /** If a host has several addresses, the connect timeout is divided by this, to leave time for the others. */
    private static final int MAX_SILENT = 3;

    private final TransportContext shared;
    private final Link link;
    private final Cancellable deadline;
    private final Deque<InetAddress> untried = new ArrayDeque<>();
    private Unreached met = Unreached.NOBODY;
    private int connectMillis;
    private @Nullable Channel channel;
    private boolean greeted;
    private boolean over;

    Dial(TransportContext shared, Link link) {
        this.shared = shared;
        this.link = link;
        connectMillis = Math.toIntExact(
                Math.min(Integer.MAX_VALUE, shared.settings.handshakeTimeout().toMillis()));
        deadline = shared.loop.schedule(shared.settings.handshakeTimeout().toNanos(), this::tooLate);
    }

    void start() {
        if (shared.cut().severs(link.address())) {
            return; // an injected partition: let the attempt time out
        }
        shared.blockingTasks.execute(() -> {
            var found = HostLookup.addressesOf(link.address().host());
            shared.loop.execute(() -> {
                untried.addAll(found);
                if (found.isEmpty()) {
                    met = Unreached.UNKNOWN_HOST;
                } else if (found.size() > 1) {
                    connectMillis = Math.max(1, connectMillis / MAX_SILENT);
                }
                next();
            });
        });
    }

    private void next() {
        var address = untried.poll();
        if (over) {
            return;
        }
        if (address == null || link.isConnected()) {
            failed(met);
            return;
        }
        greeted = false;
        var connecting = new Bootstrap()
                .group(shared.eventLoop)
                .channel(NioSocketChannel.class)
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel connected) {
                        Channels.configure(connected, shared.settings, shared.counters);
                        connected.config().setConnectTimeoutMillis(connectMillis);
                        if (shared.tls != null) {
                            connected.pipeline().addLast(shared.tls.dialing(connected.alloc()));
                        }
                        connected.pipeline().addLast(new DialHandshake(shared, Dial.this, link));
                    }
                })
                .connect(new InetSocketAddress(address, link.address().port()));
        var current = connecting.channel();
        channel = current;
        connecting.addListener((ChannelFuture done) -> connected(current, done.cause()));
    }

    private void connected(Channel which, @Nullable Throwable failure) {
        if (failure != null) {
            // Netty's ConnectTimeoutException is a ConnectException too.
            boolean refused = failure instanceof ConnectException && !(failure instanceof ConnectTimeoutException);
            missed(which, refused ? Unreached.NOBODY : Unreached.SILENT);
        }
    }

    /** Records that a channel failed, and tries the next address. Only the first report per channel counts. */
    void missed(Channel which, Unreached why) {
        if (channel == which) {
            channel = null;
            met = met.or(why);
            next();
        }
    }

    /** Records that the hello is being sent. From now on the peer may adopt this connection. */
    void greets() {
        greeted = true;
    }

    boolean hasGreeted() {
        return greeted;
    }

    void succeeded() {
        if (end()) {
            link.succeeded(this);
        }
    }

    void redirected(NodeAddress other) {
        if (end()) {
            link.redirected(this, other);
        }
    }

    private void failed(Unreached why) {
        if (end()) {
            link.failed(this, why);
        }
    }

    private void tooLate() {
        if (greeted) {
            shared.refused(Refusal.TOO_SLOW, link.address().toString(), "");
        }
        failed(met.or(Unreached.SILENT));
        closeChannel();
    }

    void cancel() {
        if (end()) {
            closeChannel();
        }
    }

    private boolean end() {
        boolean first = !over;
        over = true;
        deadline.cancel();
        return first;
    }

    private void closeChannel() {
        if (channel != null) {
            Channels.close(channel);
        }
    }
}
