package dev.casty.cluster.membership;

/** A membership event as observed by this node: a peer has joined, left, failed or recovered. */
public record MembershipChange(Kind kind, Peer peer) {
    public enum Kind {
        JOINED,
        LEFT,
        FAILED,
        /** The peer was declared dead but has turned out to be alive. */
        RECOVERED
    }
}
