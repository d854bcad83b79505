package dev.casty.cluster.membership;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** This node's membership record for one peer: its latest status, any suspicion, and past false positives. */
final class PeerState {
    /** Caps the doubling of the suspicion timeout, so that a real failure is detected in bounded time. */
    private static final int MAX_DOUBLINGS = 3;
    /** The number of protocol periods after which one false positive is forgotten: an hour at 1 s per period. */
    private static final long DECAY_PERIODS = 3_600;

    private Rumor rumor;
    private long since;
    private @Nullable Suspicion suspicion;

    /** A member that can reach the peer when this node can't. */
    private @Nullable Peer relay;
    /** How often the peer was wrongly declared dead. */
    private int falsePositives;

    private long falsePositiveAt;

    PeerState(Rumor rumor, long now) {
        this.rumor = rumor;
        since = now;
    }

    void change(Rumor newer, long now) {
        rumor = newer;
        since = now;
        suspicion = null;
    }

    void setSuspicion(Suspicion suspicion) {
        this.suspicion = suspicion;
    }

    /** Returns whether a rumor declares the peer dead before it has had a chance to refute a suspicion here. */
    boolean isPrematureDeath(Rumor verdict, long now) {
        if (verdict.status() != MemberStatus.FAILED || !isLive() || !verdict.overrides(rumor)) {
            return false;
        }
        return suspicion == null || verdict.incarnation() != rumor.incarnation() || !suspicion.hadChanceToRefute(now);
    }

    /** Records a rumor as a confirmation of the suspicion. Returns whether it came from a new accuser. */
    boolean isConfirmedBy(Rumor other) {
        return suspicion != null
                && other.status() == MemberStatus.SUSPECT
                && other.incarnation() == rumor.incarnation()
                && suspicion.confirm(other.accuser());
    }

    void reachedThrough(@Nullable Peer relay) {
        this.relay = relay;
    }

    void recordFalsePositive(long now) {
        falsePositives = Math.min(MAX_DOUBLINGS, falsePositives + 1);
        falsePositiveAt = now;
    }

    /** Returns how many times the peer's suspicion timeout is doubled. */
    int timeoutDoublings(SwimSettings settings, long now) {
        long decayNanos = DECAY_PERIODS * settings.periodNanos();
        while (falsePositives > 0 && now - falsePositiveAt > decayNanos) {
            falsePositives--;
            falsePositiveAt += decayNanos;
        }
        return falsePositives;
    }

    Rumor rumor() {
        return rumor;
    }

    Peer peer() {
        return rumor.peer();
    }

    MemberStatus status() {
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
