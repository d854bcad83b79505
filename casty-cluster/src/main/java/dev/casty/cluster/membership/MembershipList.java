package dev.casty.cluster.membership;

import dev.casty.cluster.MemberEvent.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Applies SWIM's rules for updating the membership list (§4.2): merges rumors, refutes suspicions of this node, expires
 * suspects and reports changes.
 */
final class MembershipList {
    /** The limit of remembered dead or departed members, regardless of the settings. */
    static final int MAX_GONE = 10_000;

    private final Peer self;
    private final SwimSettings settings;
    private final SwimEffects effects;
    private final LocalHealth health;
    private final DisseminationBuffer rumors = new DisseminationBuffer();
    private final PeerStates states;

    MembershipList(
            Peer self,
            SwimSettings settings,
            RandomGenerator random,
            SwimEffects effects,
            LocalHealth health,
            long now) {
        this.self = self;
        this.settings = settings;
        this.effects = effects;
        this.health = health;
        var first = new Rumor(self, MemberStatus.ALIVE, 0, self.uid());
        states = new PeerStates(first, random, now);
        rumors.add(first);
    }

    /** Returns the member states, which only this class may modify. */
    PeerStates states() {
        return states;
    }

    // ---- incoming rumors

    /** Merges a rumor. Returns whether the caller should ping its subject. */
    boolean merge(Rumor rumor, long now) {
        var known = states.of(rumor.peer());
        if (known == states.own()) {
            refute(rumor, now);
            return false;
        }
        if (rumor.peer().address().equals(self.address())) {
            supersedePredecessor(rumor);
            return false;
        }
        if (known != null && known.isPrematureDeath(rumor, now)) {
            // The accuser may have been across a partition, so give the peer a chance to refute it here too.
            apply(known, new Rumor(rumor.peer(), MemberStatus.SUSPECT, rumor.incarnation(), rumor.accuser()), now);
            return known.suspicion().markPinged(now);
        }
        apply(known, rumor, now);
        return false;
    }

    private void apply(@Nullable PeerState known, Rumor rumor, long now) {
        if (known == null) {
            // Ignore the failure or departure of a peer that was never a member.
            if (rumor.status().isLive()) {
                add(rumor, now);
            }
        } else if (rumor.overrides(known.rumor())) {
            replace(known, rumor, now);
        } else if (known.isConfirmedBy(rumor)) {
            rumors.add(rumor);
        }
    }

    /** Refutes a suspicion or death of this node by starting a new incarnation. */
    private void refute(Rumor rumor, long now) {
        var own = states.own().rumor();
        if (own.status() == MemberStatus.LEFT || rumor.status() == MemberStatus.ALIVE) {
            return;
        }
        if (rumor.overrides(own)) {
            health.degrade(1);
            announce(MemberStatus.ALIVE, rumor.incarnation() + 1, now);
        } else {
            // The sender has missed the refutation.
            rumors.add(own);
        }
    }

    /** Declares an earlier process at this node's address dead. */
    private void supersedePredecessor(Rumor rumor) {
        if (rumor.status().isLive()) {
            rumors.add(new Rumor(rumor.peer(), MemberStatus.FAILED, rumor.incarnation(), self.uid()));
        }
    }

    private void announce(MemberStatus status, int incarnation, long now) {
        change(states.own(), new Rumor(self, status, incarnation, self.uid()), now);
    }

    private void add(Rumor rumor, long now) {
        startSuspicion(states.add(rumor, now), now);
        rumors.add(rumor);
        report(Kind.JOINED, rumor);
    }

    private void replace(PeerState state, Rumor rumor, long now) {
        boolean wasLive = state.isLive();
        change(state, rumor, now);
        if (wasLive && !state.isLive()) {
            report(rumor.status() == MemberStatus.LEFT ? Kind.LEFT : Kind.FAILED, rumor);
        } else if (!wasLive && state.isLive()) {
            state.recordFalsePositive(now);
            report(Kind.RECOVERED, rumor);
        } else if (rumor.status() == MemberStatus.SUSPECT) {
            effects.suspected(rumor.peer());
        }
    }

    private void change(PeerState state, Rumor rumor, long now) {
        states.change(state, rumor, now);
        startSuspicion(state, now);
        rumors.add(rumor);
    }

    private void startSuspicion(PeerState state, long now) {
        if (state.status() == MemberStatus.SUSPECT) {
            int others = states.live().size() - 1;
            state.setSuspicion(
                    new Suspicion(state.rumor(), settings, others, state.timeoutDoublings(settings, now), now));
        }
    }

    private void report(Kind kind, Rumor rumor) {
        effects.changed(new MembershipChange(kind, rumor.peer()));
    }

    // ---- local verdicts

    void suspect(Peer peer, long now) {
        accuse(peer, MemberStatus.SUSPECT, now);
    }

    void declareDead(Peer peer, long now) {
        accuse(peer, MemberStatus.FAILED, now);
    }

    private void accuse(Peer peer, MemberStatus status, long now) {
        var known = states.of(peer);
        if (known != null && known.isLive()) {
            apply(known, new Rumor(peer, status, known.rumor().incarnation(), self.uid()), now);
        }
    }

    void leave(long now) {
        announce(MemberStatus.LEFT, states.own().rumor().incarnation(), now);
    }

    // ---- timers

    /** Declares suspects dead whose suspicion has expired. */
    void tick(long now) {
        for (var each : List.copyOf(states.suspects())) {
            if (each.suspicion().deadline() - now <= 0) {
                declareDead(each.peer(), now);
            }
        }
    }

    /** Forgets members that died or left long ago. */
    void forget(long now) {
        while (!states.gone().isEmpty()) {
            var oldest = states.gone().iterator().next();
            if (states.gone().size() <= MAX_GONE && now - oldest.since() <= settings.forgetNanos()) {
                return;
            }
            states.remove(oldest);
        }
    }

    /** Postpones all deadlines after this node was paused, since it couldn't receive refutations meanwhile. */
    void postpone(long nanos) {
        states.suspects().forEach(each -> each.suspicion().postpone(nanos));
    }

    // ---- dissemination

    /**
     * Returns the rumors to piggyback on a message to a peer. If that peer is not considered alive, the rumor about it
     * is always included, so that it can refute it.
     */
    List<Rumor> piggybackFor(Peer to) {
        var piggybacked = piggyback();
        var known = states.of(to);
        if (known == null || known.status() == MemberStatus.ALIVE || piggybacked.contains(known.rumor())) {
            return piggybacked;
        }
        var first = new ArrayList<Rumor>();
        first.add(known.rumor());
        first.addAll(piggybacked);
        return first;
    }

    /** Returns the rumors to piggyback on a message to an unknown peer. */
    List<Rumor> piggyback() {
        return rumors.take(states.live().size() + 1);
    }
}
