package dev.casty.cluster.membership;

/** A peer's status in SWIM. Within one incarnation, a later constant overrides an earlier one. */
public enum MemberStatus {
    ALIVE,
    /** The peer missed a probe, and has a limited time to refute the suspicion. */
    SUSPECT,
    /** The peer was declared dead. It may still return, if it was only partitioned or paused. */
    FAILED,
    /** The peer left gracefully. This is final, because a restarted process is a different peer. */
    LEFT;

    /** Returns whether the peer counts as a member, so that messages are sent to it. */
    public boolean isLive() {
        return this == ALIVE || this == SUSPECT;
    }
}
