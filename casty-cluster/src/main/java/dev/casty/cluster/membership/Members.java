package dev.casty.cluster.membership;

import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Applies SWIM's rules for updating the membership list (§4.2): merges rumors, refutes suspicions of this node, expires
 * suspects and reports changes.
 */
final class Members {
    /** The limit of remembered dead or departed members, regardless of the settings. */
    static final int MAX_GONE = 10_000;

    private final Peer self;
    private final SwimSettings settings;
    private final Effects effects;
    private final LocalHealth health;
    private final Rumors rumors = new Rumors();
    private final PeerStates states;

    Members(Peer self, SwimSettings settings, RandomGenerator random, Effects effects, LocalHealth health, long now) {
        this.self = self;
        this.settings = settings;
        this.effects = effects;
        this.health = health;
        var first = new Rumor(self, Status.ALIVE, 0, self.uid());
        states = new PeerStates(first, random, now);
        rumors.add(first);
    }

    /** Returns the member states, which only this class may modify. */
    PeerStates states() {
        return states;
    }

    // ---- incoming rumors

    /** Merges a rumor. Returns whether the caller should ping its subject. */
    boolean hear(Rumor rumor, long now) {
        var known = states.of(rumor.peer());
        if (known == states.own()) {
            hearOfSelf(rumor, now);
            return false;
        }
        if (rumor.peer().address().equals(self.address())) {
            hearOfPredecessor(rumor);
            return false;
        }
        if (known != null && known.doubts(rumor, now)) {
            // The accuser may have been across a partition, so give the peer a chance to refute it here too.
            believe(known, new Rumor(rumor.peer(), Status.SUSPECT, rumor.incarnation(), rumor.accuser()), now);
            return known.suspicion().ask(now);
        }
        believe(known, rumor, now);
        return false;
    }

    private void believe(@Nullable PeerState known, Rumor rumor, long now) {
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
    private void hearOfSelf(Rumor rumor, long now) {
        var own = states.own().rumor();
        if (own.status() == Status.LEFT || rumor.status() == Status.ALIVE) {
            return;
        }
        if (rumor.overrides(own)) {
            health.worse(1);
            say(Status.ALIVE, rumor.incarnation() + 1, now);
        } else {
            // The sender has missed the refutation.
            rumors.add(own);
        }
    }

    /** Declares an earlier process at this node's address dead. */
    private void hearOfPredecessor(Rumor rumor) {
        if (rumor.status().isLive()) {
            rumors.add(new Rumor(rumor.peer(), Status.FAILED, rumor.incarnation(), self.uid()));
        }
    }

    private void say(Status status, int incarnation, long now) {
        change(states.own(), new Rumor(self, status, incarnation, self.uid()), now);
    }

    private void add(Rumor rumor, long now) {
        watch(states.add(rumor, now), now);
        rumors.add(rumor);
        tell(Change.Kind.JOINED, rumor);
    }

    private void replace(PeerState state, Rumor rumor, long now) {
        boolean lived = state.isLive();
        change(state, rumor, now);
        if (lived && !state.isLive()) {
            tell(rumor.status() == Status.LEFT ? Change.Kind.LEFT : Change.Kind.FAILED, rumor);
        } else if (!lived && state.isLive()) {
            state.wronged(now);
            tell(Change.Kind.RECOVERED, rumor);
        } else if (rumor.status() == Status.SUSPECT) {
            effects.suspected(rumor.peer());
        }
    }

    private void change(PeerState state, Rumor rumor, long now) {
        states.change(state, rumor, now);
        watch(state, now);
        rumors.add(rumor);
    }

    private void watch(PeerState state, long now) {
        if (state.status() == Status.SUSPECT) {
            int others = states.live().size() - 1;
            state.watch(new Suspicion(state.rumor(), settings, others, state.patience(settings, now), now));
        }
    }

    private void tell(Change.Kind kind, Rumor rumor) {
        effects.changed(new Change(kind, rumor.peer()));
    }

    // ---- local verdicts

    void suspect(Peer peer, long now) {
        accuse(peer, Status.SUSPECT, now);
    }

    void bury(Peer peer, long now) {
        accuse(peer, Status.FAILED, now);
    }

    private void accuse(Peer peer, Status status, long now) {
        var known = states.of(peer);
        if (known != null && known.isLive()) {
            believe(known, new Rumor(peer, status, known.rumor().incarnation(), self.uid()), now);
        }
    }

    void leave(long now) {
        say(Status.LEFT, states.own().rumor().incarnation(), now);
    }

    // ---- timers

    /** Declares suspects dead whose suspicion has expired. */
    void tick(long now) {
        for (var each : List.copyOf(states.suspects())) {
            if (each.suspicion().deadline() - now <= 0) {
                bury(each.peer(), now);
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

    long nextDeadline() {
        return states.nextDeadline();
    }

    /** Postpones all deadlines after this node was paused, since it couldn't receive refutations meanwhile. */
    void shift(long nanos) {
        states.suspects().forEach(each -> each.suspicion().shift(nanos));
    }

    // ---- dissemination

    /**
     * Returns the rumors to piggyback on a message to a peer. If that peer is not considered alive, the rumor about it
     * is always included, so that it can refute it.
     */
    List<Rumor> newsFor(Peer to) {
        var news = news();
        var known = states.of(to);
        if (known == null || known.status() == Status.ALIVE || news.contains(known.rumor())) {
            return news;
        }
        var first = new ArrayList<Rumor>();
        first.add(known.rumor());
        first.addAll(news);
        return first;
    }

    /** Returns the rumors to piggyback on a message to an unknown peer. */
    List<Rumor> news() {
        return rumors.take(states.live().size() + 1);
    }
}
