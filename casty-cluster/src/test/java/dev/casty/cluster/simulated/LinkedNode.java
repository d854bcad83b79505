package dev.casty.cluster.simulated;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.link.PeerLinks;
import dev.casty.cluster.link.Relays;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.membership.SwimSettings;
import dev.casty.cluster.transport.Lane;
import dev.casty.cluster.transport.Transport;
import dev.casty.cluster.view.MembershipView;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;

/** A simulated node that consists only of its peer links, and passes received items to the component under test. */
public final class LinkedNode implements Transport.Receiver, PeerLinks.Listener {
    private static final int MAX_ITEM_BYTES = 1024 * 1024;
    private static final long SECOND = 1_000_000_000;
    private static final SwimSettings SWIM = new SwimSettings(SECOND, SECOND / 2, 3, 5, 3600 * SECOND);

    private final SimulatedTransport transport;
    private final Peer self;
    private final PeerLinks links;
    private final List<byte[]> lost = new ArrayList<>();
    private BiConsumer<PeerLink, ByteBuf> items = (from, item) -> {};

    private LinkedNode(SimulatedTransport transport, long uid) {
        this.transport = transport;
        self = new Peer(transport.address(), uid);
        // The view has no members, so no peer can relay for this node.
        var view = new MembershipView(transport, self, SWIM, new SplittableRandom(uid), null);
        links = new PeerLinks(
                transport,
                new Relays(transport, view),
                self,
                SimulatedThreads.thatWaitFor(() -> {}),
                MAX_ITEM_BYTES,
                this);
        transport.start(self, this);
    }

    /** Creates the first node of a new network. */
    public static LinkedNode first(VirtualScheduler scheduler) {
        return new LinkedNode(SimulatedTransport.first(scheduler), 1);
    }

    /** Adds another node to this node's network. */
    public LinkedNode another() {
        var added = transport.another();
        return new LinkedNode(added, added.address().port());
    }

    /** Sets the handler for received items. */
    public void onItem(BiConsumer<PeerLink, ByteBuf> part) {
        items = part;
    }

    /** Returns this node's identity. */
    public Peer self() {
        return self;
    }

    /** Returns this node's transport. */
    public SimulatedTransport transport() {
        return transport;
    }

    /** Returns this node's links to its peers. */
    public PeerLinks links() {
        return links;
    }

    /** Returns the link to another node. */
    public PeerLink to(LinkedNode other) {
        return links.to(other.self);
    }

    /** Returns the items that could not be delivered. */
    public List<byte[]> lost() {
        return lost;
    }

    @Override
    public void received(Peer from, Lane lane, ByteBuf frame) {
        links.to(from).receive(frame);
    }

    @Override
    public void connected(Peer peer) {
        // The simulated transport has no connections.
    }

    @Override
    public void refused(NodeAddress address) {
        // Every simulated node is listening.
    }

    @Override
    public void received(PeerLink from, ByteBuf item) {
        items.accept(from, item);
    }

    @Override
    public void lost(PeerLink link, ByteBuf item) {
        lost.add(ByteBufUtil.getBytes(item));
    }

    @Override
    public void forgottenBy(PeerLink peer) {
        // Simulated nodes never forget their peers.
    }
}
