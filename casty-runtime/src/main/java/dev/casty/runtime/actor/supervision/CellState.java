package dev.casty.runtime.actor.supervision;

/**
 * The lifecycle states of an actor.
 *
 * <pre>{@code
 *           constructor, @OnStart                exception
 * STARTING ----------------------> RUNNING ---------------------> FAILED
 *    ^                                                              | supervisor's decision
 *    | backoff over     children stopped, @PreRestart     restart   |   stop
 *    +------ BACKING_OFF <------------------------- RESTARTING <----+----> STOPPING
 *
 * STOPPING -- children stopped, @OnStop, changes committed --> STOPPED
 *
 * RUNNING -- idle, @OnStop --> PASSIVATING -- changes committed --> PASSIVATED -- message --> STARTING
 *                                                                   (STOPPED if there is a forwarding address)
 * }</pre>
 *
 * <p>Messages are handled only in {@code RUNNING}. System messages, including a stop, are handled in every state. No
 * transition blocks: a step that depends on another actor or on time ends the batch, and a system message continues it.
 */
public enum CellState {
    STARTING,
    RUNNING,
    /** Running, but handling no messages until its backlog of deliveries has shrunk. */
    THROTTLED,
    FAILED,
    RESTARTING,
    BACKING_OFF,
    PASSIVATING,
    PASSIVATED,
    STOPPING,
    STOPPED
}
