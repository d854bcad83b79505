package dev.casty.runtime.durable.effects.context;

import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.spi.ActorPlan;
import dev.casty.spi.ActorType;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Lets a sender look up and reactivate the receivers of its deliveries in its own process. */
public interface ReceiverLocator {
    /** Returns the encoded spec that reactivates a receiver, or null if the sender can't do that. */
    byte @Nullable [] storedSpecOf(ActorEndpoint receiver);

    /** Returns a receiver's settings, or the defaults of its class if it is not in this process. */
    ActorPlan planOf(ActorEndpoint receiver, ActorType<?, ?> type);

    /** Whether this particular activation has stopped, although another one may have its name. */
    boolean hasStopped(ActorEndpoint receiver);

    /**
     * Finds the current holder of a stopped receiver's name, and reactivates it if necessary.
     *
     * @param storedSpec the encoded spec from which a new instance may be created, or null
     * @param found called once, on any thread
     */
    void locate(
            ActorEndpoint receiver, ActorType<?, ?> type, byte @Nullable [] storedSpec, Consumer<ActorEndpoint> found);

    /** Like {@link #locate}, but avoids creating an instance. */
    void locateForBookkeeping(
            ActorEndpoint receiver, ActorType<?, ?> type, byte @Nullable [] storedSpec, Consumer<ActorEndpoint> found);

    /** Returns the message, wrapped in an {@code ObservedMessage} if there are message listeners. */
    Object observe(ActorEndpoint receiver, Object message);
}
