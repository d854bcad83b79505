package dev.casty.runtime.actor.host;

/** The destination for the unhandled messages of an actor that has moved or was passivated. */
public interface ForwardingAddress extends ActorEndpoint, Watchable {
    /** Takes over a message or an ask that the actor has not handled. Called on any thread, in arrival order. */
    void forward(Object element);

    /** Activates a moved actor without a message, so that its start hook runs. Called on any thread. */
    default void reactivate() {}
}
