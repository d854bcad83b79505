package dev.casty.runtime.actor.work;

/** A reason for which an actor leaves memory, or its process gives it up. Ordered like the columns of {@link Work}. */
public enum Departure {
    /** Its idle time has passed, or it has no instance and has done its bookkeeping. */
    IDLE,
    /** The memory budget needs its room. */
    EVICTION,
    /** Its shard goes to another node. */
    MOVE,
    /** Another instance of the application takes over the journal. */
    HANDOVER,
    SHUTDOWN
}
