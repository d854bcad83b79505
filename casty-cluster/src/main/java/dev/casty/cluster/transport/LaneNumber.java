package dev.casty.cluster.transport;

import java.util.List;

/** Maps lanes to their numbers on the wire. */
final class LaneNumber {
    /** All lanes, indexed by number. The order is part of the protocol. */
    static final List<Lane> LANES = List.of(Lane.CONTROL, Lane.MESSAGES, Lane.REPLICATION, Lane.BULK);

    private LaneNumber() {}

    static int of(Lane lane) {
        return switch (lane) {
            case CONTROL -> 0;
            case MESSAGES -> 1;
            case REPLICATION -> 2;
            case BULK -> 3;
        };
    }
}
