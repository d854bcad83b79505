package dev.casty.cluster.membership;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** This node's membership record for one peer: its latest status, any suspicion, and past false positives. */
final class PeerState {
    /** Caps the doubling of the suspicion timeout, so that a real failure is detected in bounded time. */
    private static final int MAX_PATIENCE = 3;
    /** The number of protocol periods after which one false positive is forgotten: an hour at 1 s per period. */
    private static final long PERIODS_TO_PARDON = 3_600;

    private Rumor rumor;
    private long since;
    private @Nullable Suspicion suspicion;

    /** A member that can reach the peer when this node can't. */
    private @Nullable Peer relay;
    /** How often the peer was wrongly declared dead. */
    private int wrongs;

    private long wrongedAt;

    PeerState(Rumor rumor, long now) {
        this.rumor = rumor;
        since = now;
    }

    void change(Rumor newer, long now) {
        rumor = newer;
        since = now;
        suspicion = null;
    }

    void watch(Suspicion suspicion) {
        this.suspicion = suspicion;
    }

    /** Returns whether a rumor declares the peer dead before it has had a chance to refute a suspicion here. */
    boolean doubts(Rumor verdict, long now) {
        if (verdict.status() != Status.FAILED || !isLive() || !verdict.overrides(rumor)) {
            return false;
        }
        return suspicion == null || verdict.incarnation() != rumor.incarnation() || !suspicion.isRipe(now);
    }

    /** Records a rumor as a confirmation of the suspicion. Returns whether it came from a new accuser. */
    boolean isConfirmedBy(Rumor other) {
        return suspicion != null
                && other.status() == Status.SUSPECT
                && other.incarnation() == rumor.incarnation()
                && suspicion.confirm(other.accuser());
    }

    void reachedThrough(@Nullable Peer relay) {
        this.relay = relay;
    }

    void wronged(long now) {
        wrongs = Math.min(MAX_PATIENCE, wrongs + 1);
        wrongedAt = now;
    }

    /** Returns how many times the peer's suspicion timeout is doubled. */
    int patience(SwimSettings settings, long now) {
        long pardon = PERIODS_TO_PARDON * settings.periodNanos();
        while (wrongs > 0 && now - wrongedAt > pardon) {
            wrongs--;
            wrongedAt += pardon;
        }
        return wrongs;
    }

    Rumor rumor() {
        return rumor;
    }

    Peer peer() {
        return rumor.peer();
    }

    Status status() {
        return rumor.status();
    }

    boolean isLive() {
        return rumor.status().isLive();
    }

    /** Returns the time of the last change. */
    long since() {
        return since;
    }

    /** Returns the suspicion. The peer must be a suspect. */
    Suspicion suspicion() {
        return Objects.requireNonNull(suspicion);
    }

    @Nullable
    Peer relay() {
        return relay;
    }
}
