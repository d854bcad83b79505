package dev.casty.testkit.network;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.transport.ClusterIdentity;
import dev.casty.cluster.transport.ConnectFailure;
import dev.casty.cluster.transport.Lane;
import dev.casty.cluster.transport.Loop;
import dev.casty.cluster.transport.Transport;
import dev.casty.testkit.scheduler.SimulationScheduler;
import dev.casty.testkit.seeds.Decisions;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** An in-memory network that delays, drops, duplicates and reorders frames by seed, and can be partitioned. */
public final class SimulatedNetwork {
    private static final int FIRST_PORT = 7001;

    private final SimulationScheduler scheduler;
    private final SplittableRandom random;
    private final Decisions decisions;
    private final Map<NodeAddress, Port> ports = new HashMap<>();
    private final Set<Direction> cuts = new HashSet<>();
    /** The arrival time of the last frame in each direction, used when latency is constant and order is preserved. */
    private final Map<Direction, Long> arrivals = new HashMap<>();

    private double loss;
    private double duplication;
    private long minDelayNanos = 100_000;
    private long maxDelayNanos = 2_000_000;

    private record Direction(NodeAddress from, NodeAddress to) {}

    public SimulatedNetwork(SimulationScheduler scheduler, SplittableRandom random, Decisions decisions) {
        this.scheduler = scheduler;
        this.random = random;
        this.decisions = decisions;
    }

    public void loss(double probability) {
        loss = probability;
    }

    public void duplication(double probability) {
        duplication = probability;
    }

    public void delay(long minNanos, long maxNanos) {
        minDelayNanos = minNanos;
        maxDelayNanos = maxNanos;
    }

    public void cut(NodeAddress from, NodeAddress to) {
        cuts.add(new Direction(from, to));
    }

    public void heal() {
        cuts.clear();
    }

    public static NodeAddress addressOf(int number) {
        return new NodeAddress("node-" + number, FIRST_PORT + number);
    }

    /** Creates the endpoint of a new process, replacing any earlier endpoint of the same node. */
    public Port open(int number) {
        var port = new Port(addressOf(number));
        ports.put(port.address, port);
        return port;
    }

    private boolean isCut(NodeAddress from, NodeAddress to) {
        return cuts.contains(new Direction(from, to));
    }

    private long delay() {
        long jitter = random.nextLong(maxDelayNanos - minDelayNanos + 1);
        return decisions.isNextEventRandom() ? minDelayNanos + jitter : minDelayNanos;
    }

    private boolean happens(double probability) {
        return random.nextDouble() < probability && decisions.isNextEventRandom();
    }

    private void transmit(Port from, NodeAddress to, Lane lane, byte[] bytes) {
        if (isCut(from.address, to) || happens(loss)) {
            return;
        }
        int copies = happens(duplication) ? 2 : 1;
        for (int i = 0; i < copies; i++) {
            long delay = minDelayNanos == maxDelayNanos ? inOrder(new Direction(from.address, to)) : delay();
            scheduler.schedule(delay, () -> arrive(from, to, lane, bytes));
        }
    }

    /** Returns a delay that gives each frame its own arrival time, because simultaneous events run in random order. */
    private long inOrder(Direction direction) {
        long arrival =
                arrivals.merge(direction, scheduler.now() + minDelayNanos, (last, next) -> Math.max(last + 1, next));
        return arrival - scheduler.now();
    }

    private void arrive(Port from, NodeAddress to, Lane lane, byte[] bytes) {
        var port = ports.get(to);
        if (port == null || port.closed || port.self == null) {
            refuse(from, listener -> listener.refused(to), to);
        } else if (!port.origin.isCompatibleWith(from.origin)) {
            refuse(from, listener -> listener.connectFailed(to, ConnectFailure.FOUNDED_APART), to);
        } else if (!isCut(from.address, to) && !from.closed) {
            port.arrived(from, lane, bytes);
        }
    }

    private void refuse(Port from, Consumer<Transport.Receiver> notification, NodeAddress to) {
        if (!isCut(to, from.address)) {
            from.loop.schedule(delay(), () -> from.notifyReceiver(notification));
        }
    }

    /** The network endpoint of one process. */
    public final class Port implements Transport {
        private final NodeAddress address;
        private final SimulatedLoop loop = new SimulatedLoop(scheduler);
        private final ClusterIdentity origin = new ClusterIdentity();
        private final Map<NodeAddress, Peer> knownPeers = new HashMap<>();
        private @Nullable Peer self;
        private @Nullable Receiver receiver;
        private boolean closed;

        Port(NodeAddress address) {
            this.address = address;
        }

        @Override
        public NodeAddress address() {
            return address;
        }

        @Override
        public void start(Peer peer, Receiver to) {
            self = peer;
            receiver = to;
        }

        @Override
        public boolean send(NodeAddress to, Lane lane, ByteBuf frame) {
            var bytes = ByteBufUtil.getBytes(frame);
            frame.release();
            if (!closed) {
                transmit(this, to, lane, bytes);
            }
            return true;
        }

        public boolean isOpen() {
            return !closed;
        }

        private void arrived(Port from, Lane lane, byte[] bytes) {
            var peer = from.self;
            var to = receiver;
            if (peer == null || to == null) {
                return;
            }
            loop.runOrQueue(() -> {
                if (!closed) {
                    if (!peer.equals(knownPeers.put(peer.address(), peer))) {
                        to.connected(peer);
                    }
                    to.received(peer, lane, Unpooled.wrappedBuffer(bytes));
                }
            });
        }

        private void notifyReceiver(Consumer<Receiver> notification) {
            var listener = receiver;
            if (!closed && listener != null) {
                notification.accept(listener);
            }
        }

        @Override
        public void reject(Peer peer, String reason) {
            if (reason.equals(ConnectFailure.FOUNDED_APART.text())) {
                return; // arrive() already blocks all traffic between the two nodes
            }
            throw new AssertionError(peer + " was refused in a simulation: " + reason);
        }

        @Override
        public ClusterIdentity identity() {
            return origin;
        }

        @Override
        public Loop loop() {
            return loop;
        }

        public void pause(boolean on) {
            loop.pause(on);
        }

        @Override
        public void close() {
            closed = true;
            loop.end();
        }
    }
}
