package dev.casty.cluster.membership;

import dev.casty.cluster.NodeAddress;

/** The callback through which {@link Swim} sends messages and reports events. It must not call back into Swim. */
public interface SwimEffects {
    /** Sends a message, which may be lost. */
    void send(NodeAddress to, SwimMessage message);

    /** Reports that a member is suspected. It may still refute the suspicion. */
    void suspected(Peer peer);

    void changed(MembershipChange change);
}
