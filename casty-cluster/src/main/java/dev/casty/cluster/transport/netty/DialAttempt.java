package dev.casty.cluster.transport.netty;

import dev.casty.Cancellable;
import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.transport.ConnectFailure;
import dev.casty.cluster.transport.RefusalReason;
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
 * the outcome is reported to the {@link Endpoint} once. Confined to the event loop.
 */
final class DialAttempt {
    /** If a host has several addresses, the connect timeout is divided by this, to leave time for the others. */
    private static final int TIMEOUT_DIVISOR = 3;

    private final TransportContext transport;
    private final Endpoint endpoint;
    private final Cancellable deadline;
    private final Deque<InetAddress> untried = new ArrayDeque<>();
    private ConnectFailure bestFailure = ConnectFailure.NOT_LISTENING;
    private int connectMillis;
    private @Nullable Channel channel;
    private boolean helloSent;
    private boolean done;

    DialAttempt(TransportContext transport, Endpoint endpoint) {
        this.transport = transport;
        this.endpoint = endpoint;
        connectMillis = Math.toIntExact(Math.min(
                Integer.MAX_VALUE, transport.settings.handshakeTimeout().toMillis()));
        deadline = transport.loop.schedule(transport.settings.handshakeTimeout().toNanos(), this::onTimeout);
    }

    void start() {
        if (transport.isBlocked(endpoint.address())) {
            return; // an injected partition: let the attempt time out
        }
        transport.blockingTasks.execute(() -> {
            var found = HostLookup.addressesOf(endpoint.address().host());
            transport.loop.execute(() -> {
                untried.addAll(found);
                if (found.isEmpty()) {
                    bestFailure = ConnectFailure.UNKNOWN_HOST;
                } else if (found.size() > 1) {
                    connectMillis = Math.max(1, connectMillis / TIMEOUT_DIVISOR);
                }
                tryNextAddress();
            });
        });
    }

    private void tryNextAddress() {
        var address = untried.poll();
        if (done) {
            return;
        }
        if (address == null || endpoint.isConnected()) {
            failed(bestFailure);
            return;
        }
        helloSent = false;
        var connecting = new Bootstrap()
                .group(transport.eventLoop)
                .channel(NioSocketChannel.class)
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel connected) {
                        Channels.configure(connected, transport.settings, transport.counters);
                        connected.config().setConnectTimeoutMillis(connectMillis);
                        if (transport.tls != null) {
                            connected.pipeline().addLast(transport.tls.dialing(connected.alloc()));
                        }
                        connected.pipeline().addLast(new DialHandshake(transport, DialAttempt.this, endpoint));
                    }
                })
                .connect(new InetSocketAddress(address, endpoint.address().port()));
        var current = connecting.channel();
        channel = current;
        connecting.addListener((ChannelFuture done) -> connected(current, done.cause()));
    }

    private void connected(Channel attempted, @Nullable Throwable failure) {
        if (failure != null) {
            // Netty's ConnectTimeoutException is a ConnectException too.
            boolean refused = failure instanceof ConnectException && !(failure instanceof ConnectTimeoutException);
            channelFailed(attempted, refused ? ConnectFailure.NOT_LISTENING : ConnectFailure.NO_RESPONSE);
        }
    }

    /** Records that a channel failed, and tries the next address. Only the first report per channel counts. */
    void channelFailed(Channel attempted, ConnectFailure reason) {
        if (channel == attempted) {
            channel = null;
            bestFailure = bestFailure.or(reason);
            tryNextAddress();
        }
    }

    /** Records that the hello is being sent. From now on the peer may adopt this connection. */
    void markHelloSent() {
        helloSent = true;
    }

    boolean hasSentHello() {
        return helloSent;
    }

    void succeeded() {
        if (finish()) {
            endpoint.succeeded(this);
        }
    }

    void redirected(NodeAddress other) {
        if (finish()) {
            endpoint.redirected(this, other);
        }
    }

    private void failed(ConnectFailure reason) {
        if (finish()) {
            endpoint.failed(this, reason);
        }
    }

    private void onTimeout() {
        if (helloSent) {
            transport.refused(RefusalReason.TOO_SLOW, endpoint.address().toString(), "");
        }
        failed(bestFailure.or(ConnectFailure.NO_RESPONSE));
        closeChannel();
    }

    void cancel() {
        if (finish()) {
            closeChannel();
        }
    }

    private boolean finish() {
        boolean first = !done;
        done = true;
        deadline.cancel();
        return first;
    }

    private void closeChannel() {
        if (channel != null) {
            Channels.close(channel);
        }
    }
}
