package dev.casty.cluster.simulated;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.transport.ClusterIdentity;
import dev.casty.cluster.transport.Lane;
import dev.casty.cluster.transport.Loop;
import dev.casty.cluster.transport.Transport;
import io.netty.buffer.ByteBuf;
import java.util.HashMap;
import java.util.Map;

/** One node's endpoint of a simulated network, which delays frames and drops them while the node is isolated. */
public final class SimulatedTransport implements Transport {
    private static final long DELAY_NANOS = 1_000_000;

    private final VirtualScheduler scheduler;
    private final Loop loop;
    private final NodeAddress address;
    private final Map<NodeAddress, SimulatedTransport> network;
    private Peer self;
    private Receiver receiver;
    private boolean cut;

    private SimulatedTransport(
            VirtualScheduler scheduler, NodeAddress address, Map<NodeAddress, SimulatedTransport> network) {
        this.scheduler = scheduler;
        this.address = address;
        this.network = network;
        loop = new SimulatedLoop(scheduler);
        network.put(address, this);
    }

    /** Creates the first endpoint of a new network. */
    public static SimulatedTransport first(VirtualScheduler scheduler) {
        return new SimulatedTransport(scheduler, new NodeAddress("node", 1), new HashMap<>());
    }

    /** Adds another endpoint to this network. */
    public SimulatedTransport another() {
        return new SimulatedTransport(scheduler, new NodeAddress("node", network.size() + 1), network);
    }

    /** Isolates the node from all others, or reconnects it. */
    public void cut(boolean on) {
        cut = on;
    }

    @Override
    public NodeAddress address() {
        return address;
    }

    @Override
    public void start(Peer self, Receiver receiver) {
        this.self = self;
        this.receiver = receiver;
    }

    @Override
    public boolean send(NodeAddress to, Lane lane, ByteBuf frame) {
        var there = network.get(to);
        scheduler.after(DELAY_NANOS, () -> {
            if (!cut && !there.cut) {
                there.loop.execute(() -> there.receiver.received(self, lane, frame));
            }
            frame.release();
        });
        return true;
    }

    @Override
    public void reject(Peer peer, String reason) {
        throw new AssertionError(peer + " was rejected: " + reason);
    }

    @Override
    public ClusterIdentity identity() {
        return new ClusterIdentity();
    }

    @Override
    public Loop loop() {
        return loop;
    }

    @Override
    public void close() {
        cut = true;
    }
}
