package dev.casty.cluster.directory;

import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.view.MembershipView;
import java.util.List;

/**
 * Determines which nodes hold the directory entry of an unsharded clustered actor.
 *
 * <p>These are its host and its home nodes, the first nodes after its name on the hash ring. The entry of a bound
 * actor, whose state is in one node's journal, is held by all nodes, so that none starts it empty while that node is
 * down.
 *
 * <p>Confined to the event loop.
 */
final class HomeNodes {
    /** The number of home nodes per name, which tolerates one failure and one join at the same time. */
    static final int COUNT = 3;

    private final Peer self;
    private final MembershipView view;

    HomeNodes(Peer self, MembershipView view) {
        this.self = self;
        this.view = view;
    }

    /** Returns the live home nodes of a name. The first one creates the actor. */
    List<Peer> of(String name) {
        return view.preferenceOf(name, COUNT);
    }

    /** Returns whether this node must hold this entry. */
    boolean isHeldHere(Registration registration) {
        return registration.encoded().bound()
                || registration.host().equals(self)
                || of(registration.name()).contains(self);
    }
}
