package dev.casty.cluster.transport;

import java.util.List;

/**
 * A class of traffic between two nodes, with its own send queue. Frames within a lane are sent in order, and a full or
 * slow lane doesn't block the others.
 */
public enum Lane {
    /** Membership traffic, which is small and has priority over all other lanes. */
    CONTROL(0),
    /** Messages and replies. */
    MESSAGES(1),
    /** Changes to replicated state. */
    REPLICATION(2),
    /** Large transfers that can wait, such as entire states. */
    BULK(3);

    /** All lanes, indexed by their {@link #number}. */
    public static final List<Lane> BY_NUMBER = List.of(CONTROL, MESSAGES, REPLICATION, BULK);

    /** The lane's number on the wire. */
    public final int number;

    Lane(int number) {
        this.number = number;
    }
}
