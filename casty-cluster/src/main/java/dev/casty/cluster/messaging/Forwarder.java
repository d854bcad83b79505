package dev.casty.cluster.messaging;

import dev.casty.runtime.host.Participant;
import dev.casty.spi.ActorType;

/**
 * Forwards incoming messages for an actor that has moved, or that must first receive older messages. Called on the
 * event loop.
 */
public interface Forwarder extends Participant {
    ActorType<?, ?> type();

    /** Forwards a message, an ask or a barrier. */
    void passOn(Object element);
}
