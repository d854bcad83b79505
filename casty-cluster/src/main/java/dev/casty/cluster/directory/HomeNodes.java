package dev.casty.cluster.directory;

import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.view.MembershipView;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Determines which nodes hold the directory entry of an unsharded clustered actor.
 *
 * <p>These are its host and its home nodes, the first nodes after its name on the hash ring. The entry of a bound
 * actor, whose state is in one node's journal, is held by all nodes, so that none starts it empty while that node is
 * down. The previous version expects all nodes to hold all entries, so they do while such a node is a member.
 *
 * <p>Confined to the event loop.
 */
final class HomeNodes {
    /** The number of home nodes per name, which tolerates one failure and one join at the same time. */
    static final int COUNT = 3;

    private final Peer self;
    private final MembershipView view;
    private final Set<Peer> legacyPeers = new HashSet<>();

    HomeNodes(Peer self, MembershipView view) {
        this.self = self;
        this.view = view;
    }

    /** Returns the live home nodes of a name. The first one creates the actor. */
    List<Peer> of(String name) {
        return view.preferenceOf(name, COUNT);
    }

    /** Returns whether all nodes must hold all entries. */
    boolean isHeldByAll() {
        return !legacyPeers.isEmpty();
    }

    /** Returns whether all nodes must hold this entry. */
    boolean isHeldByAll(Registration registration) {
        return registration.encoded().bound() || isHeldByAll();
    }

    /** Returns whether this node must hold this entry. */
    boolean isHeldHere(Registration registration) {
        return isHeldByAll(registration)
                || registration.host().equals(self)
                || of(registration.name()).contains(self);
    }

    /** Records whether a member runs the previous version. */
    void recordVersion(Peer peer, boolean isLegacy) {
        if (!isLegacy) {
            legacyPeers.remove(peer);
        } else if (view.isLive(peer)) {
            legacyPeers.add(peer);
        }
    }

    /** Called when a peer is declared dead. */
    void failed(Peer peer) {
        legacyPeers.remove(peer);
    }
}
