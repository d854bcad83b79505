package dev.casty.cluster.messaging;

import dev.casty.runtime.host.Participant;
import dev.casty.spi.ActorType;

/** Forwards incoming messages for an actor that has moved or must first receive older ones. Event loop only. */
public interface Forwarder extends Participant {
    ActorType<?, ?> type();

    /** Forwards a message, an ask or a barrier. */
    void passOn(Object element);
}
