package dev.casty.cluster.messaging;

import dev.casty.cluster.link.PeerLink;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.spi.ActorType;

/** Forwards incoming messages for an actor that has moved or must first receive older ones. Event loop only. */
public interface Forwarder extends ActorEndpoint {
    ActorType<?, ?> type();

    /** Forwards a message or an ask that took this many bytes on the wire, or a barrier, which counts as none. */
    void forwardInbound(PeerLink from, Object element, int bytes);

    /**
     * Returns whether further messages must wait, because the forwarder or the actor's mailbox is full. If so, the
     * callback runs once they no longer must. It replaces any earlier callback.
     */
    boolean waitIfBlocked(Runnable onUnblocked);
}
