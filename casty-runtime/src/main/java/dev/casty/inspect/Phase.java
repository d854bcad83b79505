package dev.casty.inspect;

/**
 * The lifecycle phase of an actor. Messages are handled only in {@link #RUNNING}.
 *
 * @since 0.1.0
 */
public enum Phase {
    /** The actor is recovering its state, or running its constructor or start hook. */
    STARTING,
    /** The actor is handling a message or is idle. */
    RUNNING,
    /** The actor has failed and is waiting for its parent's supervision decision. */
    FAILED,
    /** The actor is about to restart and is waiting for its children to stop. */
    RESTARTING,
    /** The actor will restart when its backoff delay has elapsed. */
    BACKING_OFF,
    /** The actor is being removed from memory because it has been idle. */
    PASSIVATING,
    /** The actor is stopping, and is waiting for its children to stop or for its last changes to become durable. */
    STOPPING,
    /** The actor has stopped. */
    STOPPED;

    /** Returns whether an actor in this phase has failed and not yet recovered. */
    public boolean isTroubled() {
        return this == FAILED || this == RESTARTING || this == BACKING_OFF;
    }
}
