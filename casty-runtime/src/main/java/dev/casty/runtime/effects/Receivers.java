package dev.casty.runtime.effects;

import dev.casty.runtime.host.Participant;
import dev.casty.spi.ActorPlan;
import dev.casty.spi.ActorType;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Lets a sender look up and reactivate the receivers of its deliveries in its own process. */
public interface Receivers {
    /** Returns the encoded spec that reactivates a receiver, or null if the sender can't do that. */
    byte @Nullable [] recipeOf(Participant receiver);

    /** Returns a receiver's settings, or the defaults of its class if it is not in this process. */
    ActorPlan planOf(Participant receiver, ActorType<?, ?> type);

    /** Whether this particular activation has stopped, although another one may have its name. */
    boolean hasStopped(Participant receiver);

    /**
     * Finds the current holder of a stopped receiver's name, and reactivates it if necessary.
     *
     * @param recipe the encoded spec from which a new instance may be created, or null
     * @param found called once, on any thread
     */
    void locate(Participant receiver, ActorType<?, ?> type, byte @Nullable [] recipe, Consumer<Participant> found);

    /** Like {@link #locate}, but avoids creating an instance. */
    void locateForBookkeeping(
            Participant receiver, ActorType<?, ?> type, byte @Nullable [] recipe, Consumer<Participant> found);

    /** Returns the message, wrapped in an {@code ObservedMessage} if there are message listeners. */
    Object observe(Participant receiver, Object message);
}
