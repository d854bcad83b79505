package dev.casty.cluster;

import dev.casty.ActorRef;
import dev.casty.ActorSpec;
import dev.casty.cluster.node.StartedNode;
import dev.casty.cluster.node.WireTypes;
import dev.casty.cluster.transport.NettyTransport;
import dev.casty.cluster.transport.TransportSettings;
import dev.casty.journal.MemoryJournal;
import dev.casty.journal.SharedJournal;
import dev.casty.runtime.host.Seams;
import dev.casty.runtime.host.TypeIndex;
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
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A cluster in this JVM, for tests and for trying things out. Its nodes are real ones, which talk to each other over
 * sockets of the loopback address. Each has a journal in memory, unless they are to share one. A test can kill nodes and cut them off.
 *
 * <pre>{@code
 * try (var cluster = DevelopmentCluster.start(3)) {
 *     var cart = cluster.node(0).actor("cart", CartRef.spec().scope(ClusterScope.cluster()));
 * }
 * }</pre>
 *
 * <p>Any thread may call the methods.
 */
public final class DevelopmentCluster implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final long CHECK_NANOS = 5_000_000;
    private static final int MAX_NODES = 100;
    /** More nodes than this share the cores that these have: they probe each other and renew their leases less often. */
    private static final int FAST_NODES = 25;
    /** So many nodes join at a time. More would keep each other from the cores, and the first node from answering them. */
    private static final int JOINING = 8;

    private final List<StartedNode> nodes = new ArrayList<>();
    private final List<NettyTransport> transports = new ArrayList<>();
    private final TypeIndex types = WireTypes.load();
    private final AtomicInteger next = new AtomicInteger();

    private final UnaryOperator<ClusterConfig.Builder> settings;
    /** Null if each node has a journal of its own. */
    private final @Nullable SharedJournal shared;

    private final int slowness;

    private DevelopmentCluster(
            int size, UnaryOperator<ClusterConfig.Builder> settings, @Nullable SharedJournal shared) {
        this.settings = settings;
        this.shared = shared;
        slowness = Math.ceilDiv(size, FAST_NODES);
    }

    /**
     * Starts a cluster, and returns when all of its nodes know each other. With more than {@value #FAST_NODES} nodes it takes longer to notice that one is
     * gone, and for others to take over: twice as long with 50, four times with 100.
     *
     * @param size the number of nodes, 1 to 100
     * @throws IllegalStateException if they did not find each other within 30 s
     */
    public static DevelopmentCluster start(int size) {
        return start(size, UnaryOperator.identity());
    }

    /**
     * As {@link #start(int)}, with other settings than those of {@link ClusterConfig#local()}: a longer ask time-out, say, or longer
     * leases, for tests on machines that have much else to do.
     *
     * @param settings changes the settings of each node, but for its address, seeds, founders and journal
     */
    public static DevelopmentCluster start(int size, UnaryOperator<ClusterConfig.Builder> settings) {
        return start(size, settings, null);
    }

    /**
     * As {@link #start(int)}, with nodes that all have this journal, such as a database. The state of an actor outlives its node there.
     * A node that is {@linkplain #isolate cut off} from the others still reaches the journal.
     */
    public static DevelopmentCluster startWithSharedJournal(int size, SharedJournal journal) {
        return startWithSharedJournal(size, journal, UnaryOperator.identity());
    }

    /** As {@link #startWithSharedJournal(int, SharedJournal)}, with other settings, as for {@link #start(int, UnaryOperator)}. */
    public static DevelopmentCluster startWithSharedJournal(
            int size, SharedJournal journal, UnaryOperator<ClusterConfig.Builder> settings) {
        return start(size, settings, Objects.requireNonNull(journal, "journal"));
    }

    private static DevelopmentCluster start(
            int size, UnaryOperator<ClusterConfig.Builder> settings, @Nullable SharedJournal shared) {
        if (size < 1 || size > MAX_NODES) {
            throw new IllegalArgumentException("a development cluster has 1 to " + MAX_NODES + " nodes, not " + size);
        }
        var cluster = new DevelopmentCluster(size, settings, shared);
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
        return ClusterConfig.local()
                .protocolPeriod(fast.protocolPeriod().multipliedBy(slowness))
                .pingTimeout(fast.pingTimeout().multipliedBy(slowness))
                .joinTimeout(fast.joinTimeout().multipliedBy(slowness))
                .lease(fast.lease().multipliedBy(slowness))
                .quorumTimeout(fast.quorumTimeout().multipliedBy(slowness))
                .replaceAfter(fast.replaceAfter().multipliedBy(slowness));
    }

    private void bind() {
        var config = settings.apply(presets()).build();
        transports.add(
                NettyTransport.bind(TransportSettings.builder(config.clusterId(), new NodeAddress(config.bindHost(), 0))
                        .build()));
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
        nodes.add(new StartedNode(
                config.build(), transports.get(number), Seams.ofThisMachine(address.toString()), types));
    }

    private NodeAddress[] founders() {
        return transports.stream()
                .limit(ClusterConfig.MAX_FOUNDERS)
                .map(NettyTransport::address)
                .toArray(NodeAddress[]::new);
    }

    /** The first node begins alone. The others find it, some at once: to join is mostly to wait for others. */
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
        await(() -> nodes.stream().allMatch(each -> each.node().agreedStores() == nodes.size()));
    }

    private static void await(BooleanSupplier condition) {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadline > 0) {
                throw new IllegalStateException(
                        "the nodes of a development cluster did not find each other within " + PATIENCE);
            }
            LockSupport.parkNanos(CHECK_NANOS);
        }
    }

    /** The number of nodes with which the cluster was started. */
    public int size() {
        return nodes.size();
    }

    /** A node of the cluster, counted from 0. */
    public ClusterSystem node(int number) {
        return nodes.get(number);
    }

    /** All nodes of the cluster, including killed ones. */
    public List<ClusterSystem> nodes() {
        return List.copyOf(nodes);
    }

    /** Spawns an actor without a scope on a node: on each node in turn. */
    public <R extends ActorRef> R roundRobin(ActorSpec<R> spec) {
        return nodes.get(Math.floorMod(next.getAndIncrement(), nodes.size())).actor(spec);
    }

    /** Spawns an actor without a scope on a random node. */
    public <R extends ActorRef> R random(ActorSpec<R> spec) {
        return nodes.get(ThreadLocalRandom.current().nextInt(nodes.size())).actor(spec);
    }

    /**
     * Ends a node like a process that is killed: the others are not told, and have to notice. The messages in its
     * mailboxes are lost, and so is a journal of its own.
     */
    public void kill(int number) {
        nodes.get(number).kill();
    }

    /** Cuts a node off from all others, in both directions. No node is told. */
    public void isolate(int number) {
        var cut = nodes.get(number).address();
        IntStream.range(0, nodes.size()).forEach(each -> {
            if (each == number) {
                transports.get(each).block(any -> true, any -> true);
            } else {
                transports.get(each).block(cut::equals, cut::equals);
            }
        });
    }

    /** Ends all cuts. The nodes find each other again by themselves. */
    public void heal() {
        transports.forEach(NettyTransport::heal);
    }

    /** Closes all nodes. Blocks until they have ended. */
    @Override
    public void close() {
        nodes.parallelStream().forEach(StartedNode::closeWithOthers);
        transports.stream().skip(nodes.size()).forEach(NettyTransport::close);
    }
}
