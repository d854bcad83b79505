package dev.casty.cluster;

/**
 * A membership change, as observed by one node. Other nodes observe the change at about the same time, but they may see
 * events in a different order.
 *
 * @param kind the kind of change
 * @param member the affected member
 * @since 0.1.0
 */
public record MemberEvent(Kind kind, Member member) {
    /** The kinds of membership change. */
    public enum Kind {
        /** The member has joined the cluster. */
        JOINED,
        /** The member has left the cluster gracefully. */
        LEFT,
        /**
         * The member has been declared dead, because it responded to neither direct nor indirect pings. It may have
         * crashed, or it may only be partitioned or paused.
         */
        FAILED,
        /** The member had been declared dead, and is reachable again. */
        RECOVERED
    }
}
