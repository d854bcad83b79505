package dev.casty.cluster.membership;

import dev.casty.cluster.NodeAddress;

/**
 * The outputs of {@link Swim}: messages to send and membership events. They are invoked synchronously and must not call
 * back into it.
 */
public interface Effects {
    /** Sends a message, which may be lost. */
    void send(NodeAddress to, SwimMessage message);

    /** Reports that a member is suspected. It may still refute the suspicion. */
    void suspected(Peer peer);

    void changed(Change change);
}
