package dev.casty.cluster.messaging;

import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.spi.ActorType;

/** Forwards incoming messages for an actor that has moved or must first receive older ones. Event loop only. */
public interface Forwarder extends ActorEndpoint {
    ActorType<?, ?> type();

    /** Forwards a barrier, or another element whose size is negligible. */
    default void forwardInbound(Object element) {
        forwardInbound(element, 0);
    }

    /** Forwards a message or an ask that took this many bytes on the wire. */
    void forwardInbound(Object element, int bytes);

    /**
     * Returns whether further messages must wait, because the forwarder or the actor's mailbox is full. If so, the
     * callback runs once they no longer must. It replaces any earlier callback.
     */
    boolean waitIfBlocked(Runnable onUnblocked);
}
