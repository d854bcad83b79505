package dev.casty.runtime.durable.effects.stream;

import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.spi.ActorType;
import java.util.function.Consumer;

/** Finds the state of a local actor that has stopped or was deleted, so that its remaining events can be read. */
@FunctionalInterface
public interface EmitterLocator {
    /** Passes the current holder of the name to {@code found}, once and on any thread. */
    void locate(ActorEndpoint stopped, ActorType<?, ?> type, Consumer<ActorEndpoint> found);
}
