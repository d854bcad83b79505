package dev.casty.cluster;

import dev.casty.ActorRef;
import dev.casty.ActorSpec;
import dev.casty.cluster.node.DefaultClusterSystem;
import dev.casty.cluster.node.WireTypes;
import dev.casty.cluster.transport.netty.NettyTransport;
import dev.casty.cluster.transport.netty.TransportSettings;
import dev.casty.journal.MemoryJournal;
import dev.casty.journal.SharedJournal;
import dev.casty.runtime.actor.host.Platform;
import dev.casty.runtime.durable.spec.DependencyCheck;
import dev.casty.runtime.durable.spec.StorageSupport;
import dev.casty.runtime.durable.spec.TypeIndex;
import dev.casty.spi.ActorType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A cluster that runs in a single JVM, for integration tests and experiments. Its nodes are real {@link ClusterSystem}s
 * that communicate over loopback sockets, in real time. Each node has its own in-memory journal, unless the cluster is
 * started with a shared journal. Each node has every role. A test can kill nodes and isolate them from the network.
 *
 * <pre>{@code
 * try (var cluster = DevelopmentCluster.start(3)) {
 *     var cart = cluster.node(0).actor("cart", CartRef.spec().scope(ClusterScope.cluster()));
 * }
 * }</pre>
 *
 * <p>This class is thread-safe.
 *
 * @since 0.1.0
 */
public final class DevelopmentCluster implements AutoCloseable {
    private static final Duration DISCOVERY_TIMEOUT = Duration.ofSeconds(30);
    private static final long CHECK_NANOS = 5_000_000;
    private static final int MAX_NODES = 100;
    /** Larger clusters ping and renew their leases less often, because all nodes compete for the same cores. */
    private static final int FAST_NODES = 25;
    /** The number of concurrent joins. More would compete for the cores and delay the first node's responses. */
    private static final int JOINING = 8;

    private final List<DefaultClusterSystem> nodes = new ArrayList<>();
    private final List<NettyTransport> transports = new ArrayList<>();
    private final TypeIndex types = WireTypes.load();
    private final AtomicInteger next = new AtomicInteger();

    private final UnaryOperator<ClusterConfig.Builder> settings;
    /** The shared journal, or null if each node has its own. */
    private final @Nullable SharedJournal shared;

    private final int slowness;

    private DevelopmentCluster(
            int size, UnaryOperator<ClusterConfig.Builder> settings, @Nullable SharedJournal shared) {
        this.settings = settings;
        this.shared = shared;
        slowness = Math.ceilDiv(size, FAST_NODES);
    }

    /**
     * Starts a cluster with the {@link ClusterConfig#local()} preset, and blocks until every node sees all the others.
     * With more than {@value #FAST_NODES} nodes, failure detection and failover are slower.
     *
     * @param size the number of nodes, from 1 to 100
     * @throws IllegalArgumentException if {@code size} is out of range
     * @throws JoinTimeoutException if a node can't join within its join timeout
     * @throws IllegalStateException if the nodes have joined, but don't agree on the membership within 30 s
     */
    public static DevelopmentCluster start(int size) {
        return start(size, UnaryOperator.identity());
    }

    /**
     * Starts a cluster like {@link #start(int)}, with custom settings.
     *
     * @param settings a function that adjusts each node's configuration, and may be called several times per node. It
     *     should not set the address, seeds, founders or journal, which the cluster assigns
     */
    public static DevelopmentCluster start(int size, UnaryOperator<ClusterConfig.Builder> settings) {
        return start(size, settings, null);
    }

    /**
     * Starts a cluster like {@link #start(int)}, whose nodes all use the given journal, such as a database. An
     * {@linkplain #isolate isolated} node can still reach the journal.
     */
    public static DevelopmentCluster startWithSharedJournal(int size, SharedJournal journal) {
        return startWithSharedJournal(size, journal, UnaryOperator.identity());
    }

    /**
     * Starts a cluster like {@link #startWithSharedJournal(int, SharedJournal)}, with custom settings as described for
     * {@link #start(int, UnaryOperator)}.
     */
    public static DevelopmentCluster startWithSharedJournal(
            int size, SharedJournal journal, UnaryOperator<ClusterConfig.Builder> settings) {
        return start(size, settings, Objects.requireNonNull(journal, "journal"));
    }

    private static DevelopmentCluster start(
            int size, UnaryOperator<ClusterConfig.Builder> settings, @Nullable SharedJournal shared) {
        if (size < 1 || size > MAX_NODES) {
            throw new IllegalArgumentException(
                    "a development cluster must have between 1 and " + MAX_NODES + " nodes, but the size was " + size);
        }
        var cluster = new DevelopmentCluster(size, settings, shared);
        if (shared == null) {
            DependencyCheck.logStorageProblems("DevelopmentCluster", StorageSupport.REPLICAS);
        }
        try {
            for (int i = 0; i < size; i++) {
                cluster.bind();
            }
            for (int i = 0; i < size; i++) {
                cluster.make(i);
            }
            cluster.join();
            cluster.awaitMembers();
        } catch (RuntimeException | Error e) {
            cluster.close();
            throw e;
        }
        return cluster;
    }

    private ClusterConfig.Builder presets() {
        var fast = ClusterConfig.local().build();
        var everyRole = Stream.concat(
                Stream.of(ActorType.MAIN_ROLE), types.all().values().stream().map(ActorType::role));
        return ClusterConfig.local()
                .roles(everyRole.distinct().toArray(String[]::new))
                .protocolPeriod(fast.protocolPeriod().multipliedBy(slowness))
                .pingTimeout(fast.pingTimeout().multipliedBy(slowness))
                .joinTimeout(fast.joinTimeout().multipliedBy(slowness))
                .lease(fast.lease().multipliedBy(slowness))
                .quorumTimeout(fast.quorumTimeout().multipliedBy(slowness))
                .replaceAfter(fast.replaceAfter().multipliedBy(slowness));
    }

    private void bind() {
        var config = settings.apply(presets()).build();
        var address = new NodeAddress(config.bindHost(), 0);
        transports.add(NettyTransport.bind(TransportSettings.loopback(config.clusterId(), address)));
    }

    private void make(int number) {
        var address = transports.get(number).address();
        var config = settings.apply(presets()).port(address.port());
        if (shared == null) {
            config.journal(new MemoryJournal()).founders(founders());
        } else {
            config.journal(shared);
        }
        if (number > 0) {
            config.seeds(transports.getFirst().address());
        }
        var built = config.build();
        nodes.add(new DefaultClusterSystem(
                built, transports.get(number), Platform.production(address.toString(), built.workers()), types));
    }

    private NodeAddress[] founders() {
        return transports.stream()
                .limit(ClusterConfig.MAX_FOUNDERS)
                .map(NettyTransport::address)
                .toArray(NodeAddress[]::new);
    }

    /** The first node starts alone. The others join it concurrently, because joining is mostly waiting. */
    private void join() {
        nodes.getFirst().join();
        try (var threads = Executors.newFixedThreadPool(JOINING)) {
            var joins = nodes.stream()
                    .skip(1)
                    .map(each -> CompletableFuture.runAsync(each::join, threads))
                    .toArray(CompletableFuture[]::new);
            CompletableFuture.allOf(joins).join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException why ? why : e;
        }
    }

    private void awaitMembers() {
        await(() -> nodes.stream().allMatch(each -> each.members().size() == nodes.size()));
        await(() -> nodes.stream().allMatch(each -> each.node().rosterSize() == nodes.size()));
    }

    private static void await(BooleanSupplier condition) {
        long deadline = System.nanoTime() + DISCOVERY_TIMEOUT.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadline > 0) {
                throw new IllegalStateException(
                        "the nodes of a development cluster did not discover each other within " + DISCOVERY_TIMEOUT);
            }
            LockSupport.parkNanos(CHECK_NANOS);
        }
    }

    /** Returns the number of nodes, including killed ones. */
    public int size() {
        return nodes.size();
    }

    /** Returns the node with the given zero-based index. */
    public ClusterSystem node(int number) {
        return nodes.get(number);
    }

    /** Returns all nodes, including killed ones. */
    public List<ClusterSystem> nodes() {
        return List.copyOf(nodes);
    }

    /** Spawns an actor on the next node in round-robin order. The spec should have no cluster scope. */
    public <R extends ActorRef> R roundRobin(ActorSpec<R> spec) {
        return nodes.get(Math.floorMod(next.getAndIncrement(), nodes.size())).actor(spec);
    }

    /** Spawns an actor on a random node. The spec should have no cluster scope. */
    public <R extends ActorRef> R random(ActorSpec<R> spec) {
        return nodes.get(ThreadLocalRandom.current().nextInt(nodes.size())).actor(spec);
    }

    /**
     * Stops a node abruptly, as if its process had been killed. The other nodes aren't notified and have to detect the
     * failure. The messages in the node's mailboxes are lost, and so is its journal unless it is shared.
     */
    public void kill(int number) {
        nodes.get(number).kill();
    }

    /** Blocks all traffic between a node and the other nodes, in both directions, without notifying any of them. */
    public void isolate(int number) {
        var cut = nodes.get(number).address();
        for (int each = 0; each < nodes.size(); each++) {
            transports.get(each).block(each == number ? _ -> true : cut::equals);
        }
    }

    /** Removes all network partitions. The nodes reconnect automatically. */
    public void heal() {
        transports.forEach(NettyTransport::heal);
    }

    /** Closes all nodes, and blocks until they have shut down. */
    @Override
    public void close() {
        nodes.parallelStream().forEach(DefaultClusterSystem::closeWithOthers);
        transports.stream().skip(nodes.size()).forEach(NettyTransport::close);
    }
}
