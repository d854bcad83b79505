package dev.casty.cluster.transport.netty;

import static org.awaitility.Awaitility.await;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.transport.ConnectFailure;
import dev.casty.cluster.transport.Lane;
import dev.casty.cluster.transport.Transport;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;

/** A node that records the frames and events that its transport delivers. */
public final class TestNode implements Transport.Receiver, AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final AtomicLong UIDS = new AtomicLong();

    public final NettyTransport transport;
    public final Peer peer;
    public final List<String> received = new CopyOnWriteArrayList<>();
    public final List<Peer> connected = new CopyOnWriteArrayList<>();
    final List<NodeAddress> refused = new CopyOnWriteArrayList<>();
    final Map<NodeAddress, ConnectFailure> unreached = new ConcurrentHashMap<>();

    private TestNode(TransportSettings settings) {
        transport = NettyTransport.bind(settings);
        peer = new Peer(transport.address(), UIDS.incrementAndGet());
        transport.start(peer, this);
    }

    static TestNode start() {
        return start(settings -> settings);
    }

    public static TestNode start(UnaryOperator<SettingsBuilder> changes) {
        return new TestNode(changes.apply(settings("test", 0)).build());
    }

    static TestNode ofCluster(String id) {
        return new TestNode(settings(id, 0).build());
    }

    /** Starts a node on the port of an earlier one. */
    static TestNode startAt(NodeAddress address) {
        return new TestNode(settings("test", address.port()).build());
    }

    static TestNode bindTo(NodeAddress address) {
        return new TestNode(settings("test", address).build());
    }

    private static SettingsBuilder settings(String cluster, int port) {
        return settings(cluster, new NodeAddress("127.0.0.1", port));
    }

    private static SettingsBuilder settings(String cluster, NodeAddress bind) {
        return new SettingsBuilder(cluster, bind)
                .backoff(Duration.ofMillis(5), Duration.ofMillis(100))
                .handshakes(TIMEOUT, 256);
    }

    static ByteBuf frame(String text) {
        return ByteBufUtil.writeUtf8(ByteBufAllocator.DEFAULT, text);
    }

    public boolean send(TestNode to, Lane lane, String text) {
        return send(to.peer.address(), lane, text);
    }

    public boolean send(NodeAddress to, Lane lane, String text) {
        return transport.send(to, lane, frame(text));
    }

    /** Resends until the text arrives, as the session layer would. */
    public void reach(TestNode to, String text) {
        await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(10)).until(() -> {
            send(to, Lane.MESSAGES, text);
            return to.received.contains(text);
        });
    }

    public void awaitReceived(String... texts) {
        await().atMost(TIMEOUT).until(() -> received.containsAll(List.of(texts)));
    }

    @Override
    public void received(Peer from, Lane lane, ByteBuf frame) {
        received.add(frame.toString(StandardCharsets.UTF_8));
    }

    @Override
    public void connected(Peer other) {
        connected.add(other);
    }

    @Override
    public void refused(NodeAddress address) {
        refused.add(address);
    }

    @Override
    public void connectFailed(NodeAddress address, ConnectFailure why) {
        unreached.put(address, why);
    }

    @Override
    public void close() {
        transport.close();
        transport.closed().toCompletableFuture().join();
    }
}
