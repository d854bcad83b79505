package dev.casty.cluster.transport;

/**
 * A class of traffic between two nodes, with its own send queue. Frames within a lane are sent in order, and a full or
 * slow lane doesn't block the others.
 */
public enum Lane {
    /** Membership traffic, which is small and has priority over all other lanes. */
    CONTROL,
    /** Messages and replies. */
    MESSAGES,
    /** Changes to replicated state. */
    REPLICATION,
    /** Large transfers that can wait, such as entire states. */
    BULK
}
