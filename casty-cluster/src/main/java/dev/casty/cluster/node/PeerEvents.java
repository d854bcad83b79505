package dev.casty.cluster.node;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.NodeUnreachableException;
import dev.casty.cluster.QuorumUnavailableException;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.link.PeerLinks;
import dev.casty.cluster.membership.Change;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.replicas.EmbeddedAuthority;
import dev.casty.cluster.replication.ReplicaName;
import dev.casty.cluster.transport.Lane;
import dev.casty.cluster.transport.Transport;
import dev.casty.cluster.transport.Unreached;
import dev.casty.cluster.view.MembershipView;
import dev.casty.cluster.wire.MalformedException;
import dev.casty.runtime.host.Wording;
import io.netty.buffer.ByteBuf;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Passes frames from other nodes, connection events and membership changes to the components that they concern. Runs on
 * the event loop.
 */
final class PeerEvents implements Transport.Receiver, PeerLinks.Listener, MembershipView.Listener {
    private final Wiring wiring;
    private final Consumer<Change> listener;

    PeerEvents(Wiring wiring, Consumer<Change> listener) {
        this.wiring = wiring;
        this.listener = listener;
    }

    // ---- incoming frames

    @Override
    public void received(Peer from, Lane lane, ByteBuf frame) {
        if (wiring.isClosing()) {
            return;
        }
        try {
            if (!wiring.discovery().admits(from, lane, frame)) {
                return;
            }
            if (lane == Lane.CONTROL && EmbeddedAuthority.isForIt(frame)) {
                wiring.replication().authority().received(from, frame);
            } else if (lane == Lane.CONTROL) {
                wiring.view().received(from, frame);
            } else {
                var origin = wiring.detours().arrived(from, frame);
                var link = origin == null ? null : linkOf(origin);
                if (link != null) {
                    link.receive(frame);
                }
            }
        } catch (MalformedException e) {
            wiring.transport().reject(from, String.valueOf(e.getMessage()));
        }
    }

    /** Returns the link to a known or joining peer. An unknown sender gets none, so it leaves no state; it resends. */
    private @Nullable PeerLink linkOf(Peer origin) {
        var known = wiring.links().known(origin);
        return known == null && wiring.view().remembers(origin) ? wiring.links().to(origin) : known;
    }

    @Override
    public void received(PeerLink from, ByteBuf item) {
        wiring.items().received(from, item);
    }

    @Override
    public void lost(ByteBuf item) {
        wiring.lost().lost(item);
    }

    // ---- connections and membership

    @Override
    public void connected(Peer peer) {
        wiring.difficulties().over(peer.address());
        wiring.local().listeners().linkUp(peer.address().toString());
        var link = wiring.links().known(peer);
        if (link != null) {
            link.reconnected();
        }
    }

    @Override
    public void unreached(NodeAddress address, Unreached why) {
        wiring.seeds().unreached(address, why);
        wiring.difficulties().met(address, why);
    }

    @Override
    public void refused(NodeAddress address) {
        unreached(address, Unreached.NOBODY);
        if (!wiring.isClosing()) {
            var peer = wiring.view().liveAt(address);
            wiring.view().refused(address);
            if (peer != null) {
                suspected(peer);
            }
        }
    }

    @Override
    public void suspected(Peer peer) {
        wiring.replication().network().doubted(peer);
    }

    @Override
    public void changed(Change change) {
        var peer = change.peer();
        switch (change.kind()) {
            case JOINED -> appeared(peer);
            case RECOVERED -> {
                appeared(peer);
                wiring.directory().comparisons().compareWith(peer);
            }
            case LEFT, FAILED -> {
                wiring.local().listeners().linkDown(peer.address().toString());
                gone(peer);
            }
        }
        listener.accept(change);
    }

    private void appeared(Peer peer) {
        wiring.links().to(peer).recover();
        wiring.replication().network().appeared(peer);
        wiring.directory().moves().appeared(peer);
    }

    @Override
    public void forgottenBy(PeerLink link) {
        gone(link.peer());
        if (wiring.view().isLive(link.peer())) {
            appeared(link.peer());
            wiring.directory().comparisons().compareWith(link.peer());
        }
    }

    /** Stops waiting for a peer that has died, or has forgotten its session with this node. */
    void gone(Peer peer) {
        var link = wiring.links().to(peer);
        link.fail();
        failAsks(peer, link + " was declared dead");
        wiring.barriers().failed(link);
        wiring.watches().failed(peer);
        wiring.directory().search().failed(peer);
        wiring.directory().moves().failed(peer);
        wiring.targets().forget(link);
        wiring.replication().network().interrupted(peer);
        wiring.replication().search().failed(peer);
        wiring.replication().network().failed(peer);
    }

    void failAsks(Peer peer, String why) {
        for (var ask : wiring.pending().removeAllOf(peer)) {
            var text = ask.asked().path() + " did not answer " + Wording.name(ask.message()) + ": " + why
                    + ". It may or may not have handled the message";
            boolean replicated = ReplicaName.isKey(ask.asked().path());
            ask.fail(() -> replicated ? new QuorumUnavailableException(text) : new NodeUnreachableException(text));
        }
    }
}
