package dev.casty.cluster.transport.netty;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.transport.BlockingTasks;
import dev.casty.cluster.transport.CertificateLifetime;
import dev.casty.cluster.transport.ClusterIdentity;
import dev.casty.cluster.transport.Lane;
import dev.casty.cluster.transport.Loop;
import dev.casty.cluster.transport.Transport;
import dev.casty.cluster.transport.TransportCounters;
import dev.casty.cluster.transport.tls.Tls;
import dev.casty.cluster.transport.tls.TransportSecurity;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.util.concurrent.FastThreadLocalThread;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.channels.spi.SelectorProvider;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The TCP implementation of {@link Transport}, built on Netty with one I/O thread per node.
 *
 * <p>Each pair of nodes shares one connection, opened by the first to send. A handshake verifies the cluster, the node
 * and the protocol version before any frame is read.
 *
 * <pre>
 * send -> {@link Endpoints} -> {@link Endpoint} -> {@link SendQueues} -> {@link Connection} -> {@link FrameHandler} -> Receiver
 * </pre>
 *
 * <p>Connections are established by {@link DialAttempt} with {@link DialHandshake}, or by {@link AcceptHandshake}.
 */
public final class NettyTransport implements Transport {
    private static final long SHUTDOWN_MILLIS = 1_000;
    private static final int BLOCKING_THREADS = 4;

    private final TransportSettings settings;
    private final EventLoopGroup threads;
    private final EventLoop eventLoop;
    private final NettyLoop loop;
    private final ExecutorService blockingTasks;
    private final @Nullable Tls tls;
    private final TransportCounters counters = new TransportCounters();
    private final ClusterIdentity identity = new ClusterIdentity();
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private final Channel server;
    private final NodeAddress address;
    private volatile @Nullable TransportContext running;

    private NettyTransport(TransportSettings settings, @Nullable Tls tls) {
        this.settings = settings;
        this.tls = tls;
        threads = newEventLoopGroup();
        eventLoop = threads.next();
        loop = new NettyLoop(eventLoop);
        blockingTasks = BlockingTasks.of("casty-io-errand", BLOCKING_THREADS);
        threads.terminationFuture().addListener(ended -> {
            blockingTasks.shutdownNow();
            if (tls != null) {
                tls.close();
            }
            closed.complete(null);
        });
        server = listen();
        int port = ((InetSocketAddress) server.localAddress()).getPort();
        var advertised = settings.advertised();
        address = advertised.port() == 0 ? new NodeAddress(advertised.host(), port) : advertised;
    }

    @SuppressWarnings("deprecation") // Netty 4.1, which Quarkus and Spring Boot 3 select, lacks the replacement
    private EventLoopGroup newEventLoopGroup() {
        int cores = Runtime.getRuntime().availableProcessors();
        return new NioEventLoopGroup(
                1,
                (ThreadFactory) this::newThread,
                SelectorProvider.provider(),
                () -> new BusyPolling(counters::bytes, counters::messages, System::nanoTime, cores));
    }

    /** Netty keeps its per-thread buffer caches in threads of this class. */
    private Thread newThread(Runnable task) {
        var thread = new FastThreadLocalThread(task, "casty-io");
        thread.setDaemon(true);
        return thread;
    }

    /**
     * Binds a node's port. Connections are not accepted until {@link #start}. Blocks while the host is resolved.
     *
     * @throws UncheckedIOException if the port can't be bound
     * @throws IllegalArgumentException if the address is not a loopback address and neither TLS nor
     *     {@link TransportSettings.Builder#insecure} was chosen, or if the TLS files are unusable
     */
    public static NettyTransport bind(TransportSettings settings) {
        return switch (settings.security()) {
            case TransportSecurity.LoopbackOnly _ -> {
                ConnectionAcceptor.requireLoopback(settings);
                yield new NettyTransport(settings, null);
            }
            case TransportSecurity.Insecure _ -> new NettyTransport(settings, null);
            case TransportSecurity.MutualTls files ->
                new NettyTransport(settings, Tls.of(TransportSettings.NAME, settings.maxHandshakes(), files));
            case TransportSecurity.Pinned pinned ->
                new NettyTransport(settings, Tls.of(TransportSettings.NAME, settings.maxHandshakes(), pinned));
        };
    }

    private Channel listen() {
        try {
            return ConnectionAcceptor.listen(settings, threads, this::accept);
        } catch (UncheckedIOException e) {
            shutDown();
            throw e;
        }
    }

    private void accept(Channel connected) {
        var started = running();
        Channels.configure(connected, settings, counters);
        if (tls != null) {
            connected.pipeline().addLast(new TlsDetector(tls));
        }
        connected.pipeline().addLast(new AcceptHandshake(started));
    }

    private TransportContext running() {
        var started = running;
        if (started == null) {
            throw new IllegalStateException("the transport of casty has not been started");
        }
        return started;
    }

    @Override
    public NodeAddress address() {
        return address;
    }

    @Override
    public boolean isLocal(NodeAddress other) {
        return other.equals(address)
                || (other.port() == address.port()
                        && LocalHostAliases.of(address.host(), server.localAddress())
                                .isAlias(other.host()));
    }

    @Override
    public ClusterIdentity identity() {
        return identity;
    }

    @Override
    public Loop loop() {
        return loop;
    }

    @Override
    public void start(Peer self, Receiver receiver) {
        if (running != null) {
            throw new IllegalStateException("the transport of casty has already been started");
        }
        var context =
                new TransportContext(settings, eventLoop, loop, blockingTasks, tls, counters, identity, self, receiver);
        running = context;
        loop.execute(() -> {
            context.endpoints.sweep();
            if (tls != null && settings.security() instanceof TransportSecurity.MutualTls files) {
                scheduleReload(tls, files.reload().toNanos());
            }
            server.config().setAutoRead(true);
        });
    }

    private void scheduleReload(Tls files, long intervalNanos) {
        Runnable reload = () -> {
            files.refresh();
            scheduleReload(files, intervalNanos);
        };
        loop.schedule(intervalNanos, () -> blockingTasks.execute(reload));
    }

    @Override
    public boolean send(NodeAddress to, Lane lane, ByteBuf frame) {
        int size = frame.readableBytes();
        if (size == 0 || size > MAX_FRAME) {
            frame.release();
            throw new IllegalArgumentException("a frame must have 1 to " + MAX_FRAME + " bytes, but had " + size);
        }
        var started = running();
        if (started.isBlocked(to)) {
            frame.release();
            return true;
        }
        return started.endpoints.to(to).send(lane, frame);
    }

    @Override
    public void reject(Peer peer, String reason) {
        if (loop.isCurrent()) {
            running().endpoints.to(peer.address()).reject(peer, reason);
        } else {
            loop.execute(() -> reject(peer, reason));
        }
    }

    /**
     * Simulates a network partition, replacing any previous one. Frames to and from the addresses are dropped silently,
     * and no connection can be established with them.
     */
    public void block(Predicate<NodeAddress> addresses) {
        var started = running();
        started.block(addresses);
        loop.execute(() -> {
            started.handshakes.closeIgnored();
            started.endpoints.retry();
        });
    }

    /** Ends the partition that {@link #block} started. */
    public void heal() {
        block(_ -> false);
    }

    @Override
    public TransportCounters counters() {
        return counters;
    }

    @Override
    public List<CertificateLifetime> certificates() {
        return tls == null ? List.of() : tls.lifetimes();
    }

    /** Flushes what can be sent without blocking, then stops the event loop and releases the port. */
    @Override
    public void close() {
        var started = running;
        if (started != null) {
            started.close();
        }
        loop.execute(() -> {
            Channels.close(server);
            if (started != null) {
                started.handshakes.close();
                started.endpoints.close();
            }
            shutDown(); // last, or it would close the connections before they are flushed
        });
        if (!loop.isCurrent()) {
            awaitEnd();
        }
    }

    private void awaitEnd() {
        try {
            closed.get(2 * SHUTDOWN_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException _) {
            // The shutdown finishes in the background.
        }
    }

    private void shutDown() {
        var _ = threads.shutdownGracefully(0, SHUTDOWN_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Returns a stage that completes when the transport has stopped and its port is free. */
    public CompletionStage<Void> closed() {
        return closed;
    }
}
