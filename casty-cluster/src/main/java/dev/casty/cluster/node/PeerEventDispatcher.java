package dev.casty.cluster.node;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.NodeUnreachableException;
import dev.casty.cluster.QuorumUnavailableException;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.link.PeerLinks;
import dev.casty.cluster.membership.MembershipChange;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.cluster.transport.ConnectFailure;
import dev.casty.cluster.transport.Lane;
import dev.casty.cluster.transport.Transport;
import dev.casty.cluster.view.MembershipView;
import dev.casty.cluster.wire.MalformedException;
import dev.casty.runtime.actor.telemetry.Descriptions;
import io.netty.buffer.ByteBuf;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Passes frames from other nodes, connection events and membership changes to the components that they concern. Runs on
 * the event loop.
 */
record PeerEventDispatcher(NodeComponents wiring, Consumer<MembershipChange> listener)
        implements Transport.Receiver, PeerLinks.Listener, MembershipView.Listener {

    // ---- incoming frames

    @Override
    public void received(Peer from, Lane lane, ByteBuf frame) {
        if (wiring.isClosing() || wiring.links.refused().ignores(from)) {
            return;
        }
        try {
            if (!wiring.discovery.admits(from, lane, frame)) {
                return;
            }
            if (lane != Lane.CONTROL) {
                var origin = wiring.detours.unwrap(from, frame);
                var link = origin == null ? null : linkOf(origin);
                if (link != null) {
                    link.receive(frame);
                }
            } else if (!wiring.sharding.storage().peers().onControlFrame(from, frame)) {
                wiring.view.received(from, frame);
            }
        } catch (MalformedException e) {
            wiring.transport.reject(from, String.valueOf(e.getMessage()));
        }
    }

    /** Returns the link to a known or joining peer. An unknown sender gets none, so it leaves no state; it resends. */
    private @Nullable PeerLink linkOf(Peer origin) {
        var known = wiring.links.known(origin);
        return known == null && wiring.view.remembers(origin) ? wiring.links.to(origin) : known;
    }

    @Override
    public void received(PeerLink from, ByteBuf item) {
        wiring.items.received(from, item);
    }

    @Override
    public void lost(PeerLink link, ByteBuf item) {
        wiring.lost.lost(link, item);
    }

    // ---- connections and membership

    @Override
    public void connected(Peer peer) {
        wiring.connectFailures.clear(peer.address());
        wiring.local.listeners().linkUp(peer.address().toString());
        var link = wiring.links.known(peer);
        if (link != null) {
            link.reconnected();
        }
    }

    @Override
    public void connectFailed(NodeAddress address, ConnectFailure reason) {
        wiring.seeds().onConnectFailure(address, reason);
        wiring.connectFailures.record(address, reason);
    }

    @Override
    public void refused(NodeAddress address) {
        connectFailed(address, ConnectFailure.NOT_LISTENING);
        if (!wiring.isClosing()) {
            var peer = wiring.view.liveAt(address);
            wiring.view.refused(address);
            if (peer != null) {
                suspected(peer);
            }
        }
    }

    @Override
    public void suspected(Peer peer) {
        wiring.targets.onSuspected(peer);
        wiring.sharding.network().onPeerSuspected(peer);
    }

    @Override
    public void changed(MembershipChange change) {
        var peer = change.peer();
        switch (change.kind()) {
            case JOINED -> onPeerUp(peer);
            case RECOVERED -> {
                onPeerUp(peer);
                wiring.directory.antiEntropy().compareWith(peer);
            }
            case LEFT, FAILED -> {
                wiring.local.listeners().linkDown(peer.address().toString());
                onPeerDown(peer);
                wiring.local.checkSchedules();
            }
        }
        listener.accept(change);
    }

    private void onPeerUp(Peer peer) {
        wiring.links.to(peer).recover();
        wiring.sharding.network().onPeerUp(peer);
        wiring.sharding.scopes().onPeerUp(peer);
        wiring.directory.handoff().appeared(peer);
    }

    @Override
    public void forgottenBy(PeerLink link) {
        onPeerDown(link.peer());
        if (wiring.view.isLive(link.peer())) {
            onPeerUp(link.peer());
            wiring.directory.antiEntropy().compareWith(link.peer());
        }
    }

    /** Stops waiting for a peer that has died, or has forgotten its session with this node. */
    void onPeerDown(Peer peer) {
        var link = wiring.links.to(peer);
        link.fail();
        failAsks(peer, link + " was declared dead");
        wiring.barriers.failed(link);
        wiring.watches.failed(peer);
        wiring.directory.lookup().failed(peer);
        wiring.directory.handoff().failed(peer);
        wiring.targets.invalidate(link);
        wiring.links.requests().failed(peer);
        wiring.sharding.storage().peers().onLinkLost(peer);
        wiring.sharding.locator().failed(peer);
        wiring.sharding.scopes().onPeerDown(peer);
        wiring.sharding.network().onPeerDead(peer);
    }

    void failAsks(Peer peer, String reason) {
        for (var ask : wiring.pending.removeAllOf(peer)) {
            var text = ask.asked().path() + " did not answer " + Descriptions.name(ask.message()) + ": " + reason
                    + ". It may or may not have handled the message";
            boolean sharded = ShardedName.isKey(ask.asked().path());
            ask.fail(() -> sharded ? new QuorumUnavailableException(text) : new NodeUnreachableException(text));
        }
    }
}
