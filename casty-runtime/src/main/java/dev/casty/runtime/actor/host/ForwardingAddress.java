package dev.casty.runtime.actor.host;

/** The destination for the unhandled messages of an actor that has moved or was passivated. */
public interface ForwardingAddress extends ActorEndpoint, Watchable {
    /** Takes over a message or an ask that the actor has not handled. Called on any thread, in arrival order. */
    void forward(Object element);

    /**
     * Activates a moved actor without a message, so that its start hook runs. Called on any thread.
     *
     * @param isStored whether it has a state. If so, it is not created again after a deletion
     */
    default void reactivate(boolean isStored) {}

    /** Like {@link #reactivate}, after a pause, for an actor that has failed and might fail again at once. */
    default void reactivateLater(boolean isStored) {}
}
