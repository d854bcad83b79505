package dev.casty.cluster.membership;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.membership.SwimMessage.Ack;
import dev.casty.cluster.membership.SwimMessage.Compare;
import dev.casty.cluster.membership.SwimMessage.Gossip;
import dev.casty.cluster.membership.SwimMessage.Nack;
import dev.casty.cluster.membership.SwimMessage.Ping;
import dev.casty.cluster.membership.SwimMessage.PingRequest;
import dev.casty.cluster.membership.SwimMessage.State;
import dev.casty.cluster.membership.SwimMessage.WrongPeer;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * One node's state machine for the SWIM membership and failure detection protocol, with the Lifeguard extensions.
 *
 * <p>In each protocol period it probes one member ({@link Prober}), and it pings others on request
 * ({@link IndirectPings}). Updates are merged by {@link MembershipList} and piggybacked on these messages, and
 * {@link AntiEntropy} repairs what gets lost.
 *
 * <p>It uses no clock, thread or socket, and is not thread-safe. Times are monotonic nanoseconds.
 *
 * <p>See Das, Gupta and Motivala, "SWIM: Scalable Weakly-consistent Infection-style Process Group Membership Protocol",
 * DSN 2002; and Dadgar, Phillips and Currey, "Lifeguard: Local Health Awareness for More Accurate Failure Detection",
 * DSN-W 2018.
 */
public final class Swim {
    /** The maximum number of members that are notified of a leave per period. */
    private static final int MAX_LEAVE_NOTICES = 64;
    /** Roughly how many members notify a suspect per period. */
    private static final int SUSPECT_NOTIFIERS = 8;

    private final Peer self;
    private final SwimSettings settings;
    private final RandomGenerator random;
    private final SwimEffects effects;
    private final MembershipList members;
    private final Prober prober;
    private final IndirectPings indirectPings;
    private final AntiEntropy antiEntropy;
    private long nextRound;
    private long lastActiveAt;
    private boolean left;
    /** Whether no member list has arrived since this node was last alone. Other messages can overtake the list. */
    private boolean isJoining;

    public Swim(Peer self, SwimSettings settings, RandomGenerator random, SwimEffects effects, long now) {
        this.self = self;
        this.settings = settings;
        this.random = random;
        this.effects = effects;
        lastActiveAt = now;
        var health = new LocalHealth();
        members = new MembershipList(self, settings, random, effects, health, now);
        // A random offset keeps nodes that start together from probing in lockstep.
        nextRound = now + random.nextLong(settings.periodNanos());
        prober = new Prober(self, settings, effects, members, health, nextRound);
        indirectPings = new IndirectPings(self, settings, effects, members);
        antiEntropy = new AntiEntropy(self, random, effects, members);
    }

    /** Contacts the seeds, and retries every period while this node is alone. */
    public void join(List<NodeAddress> addresses) {
        antiEntropy.join(addresses);
    }

    /**
     * Announces that this node is leaving, and repeats that every period. The node still responds but stops probing. If
     * it stops within two periods, members that missed the announcement may declare it dead.
     */
    public void leave(long now) {
        left = true;
        members.leave(now);
        announceLeave();
    }

    private void announceLeave() {
        var notice = new Gossip(self, List.of(members.states().own().rumor()));
        members.states()
                .live()
                .sample(MAX_LEAVE_NOTICES, _ -> true)
                .forEach(each -> effects.send(each.address(), notice));
    }

    // ---- timers

    /** Runs the work that is due. Call it at or after {@link #nextDeadline}. */
    public void tick(long now) {
        compensateForPause(now);
        members.tick(now);
        indirectPings.tick(now);
        if (!left) {
            prober.tick(now);
        }
        if (nextRound - now <= 0) {
            nextRound = now + settings.periodNanos();
            round(now);
        }
    }

    private void round(long now) {
        members.forget(now);
        if (left) {
            announceLeave();
        } else {
            antiEntropy.round();
            members.states().randomSuspect().ifPresent(this::notifySuspect);
        }
    }

    /** Notifies a suspect so that it can refute in time (Lifeguard §IV.C). Only a few members need to do this. */
    private void notifySuspect(Peer suspect) {
        if (random.nextInt(members.states().live().size()) < SUSPECT_NOTIFIERS) {
            prober.notifySuspect(suspect);
        }
    }

    /** Postpones long-overdue deadlines: this node was paused and couldn't receive, so no peer is to blame. */
    private void compensateForPause(long now) {
        // A deadline can be in the past when it is set, if a confirmation shortens a suspicion.
        long late = now - Math.max(lastActiveAt, nextDeadline());
        lastActiveAt = now;
        if (late > settings.periodNanos()) {
            // Allow extra time for the messages that queued up during the pause.
            long delay = late + settings.pingTimeoutNanos();
            nextRound += delay;
            prober.postpone(delay);
            indirectPings.postpone(delay);
            members.postpone(delay);
        }
    }

    /** Returns when {@link #tick} is next due. */
    public long nextDeadline() {
        long others = Math.min(members.states().nextDeadline(), indirectPings.nextDeadline());
        return Math.min(nextRound, left ? others : Math.min(prober.nextDeadline(), others));
    }

    // ---- network events

    public void receive(SwimMessage message, long now) {
        if (message.from().equals(self)) {
            return; // a seed that is an alias of this node
        }
        compensateForPause(now);
        isJoining |= members.states().live().size() == 0;
        message.rumors().forEach(each -> merge(each, now));
        if (members.states().of(message.from()) == null) {
            // The sender is evidently alive. It will gossip its actual incarnation itself.
            merge(
                    new Rumor(
                            message.from(),
                            MemberStatus.ALIVE,
                            0,
                            message.from().uid()),
                    now);
        }
        switch (message) {
            case Ping ping -> onPing(ping);
            case Ack ack -> {
                prober.onAck(ack);
                indirectPings.onAck(ack.number());
            }
            case PingRequest request -> indirectPings.onRequest(request, prober.nextNumber(), now);
            case Nack nack -> prober.onNack(nack);
            case WrongPeer wrongPeer -> onWrongPeer(wrongPeer, now);
            case Gossip _ -> {}
            case Compare compare -> antiEntropy.onCompare(compare);
            case State state -> {
                antiEntropy.onState(state);
                if (isJoining) {
                    isJoining = false;
                    // Members ignore this node's items until they know it, and gossip would take several periods.
                    members.states().live().all().forEach(prober::ping);
                }
            }
        }
    }

    private void merge(Rumor rumor, long now) {
        if (members.merge(rumor, now)) {
            prober.ping(rumor.peer());
        }
    }

    private void onPing(Ping ping) {
        var news = members.piggybackFor(ping.from());
        effects.send(
                ping.from().address(),
                ping.to().equals(self) ? new Ack(self, ping.number(), news) : new WrongPeer(self, ping.to(), news));
    }

    private void onWrongPeer(WrongPeer wrongPeer, long now) {
        if (wrongPeer.intended().address().equals(wrongPeer.from().address())) {
            members.declareDead(wrongPeer.intended(), now);
        }
    }

    /** Handles a refused connection, which means that nothing is listening at the address. */
    public void refused(NodeAddress address, long now) {
        compensateForPause(now);
        for (var peer : members.states().liveAt(address)) {
            prober.refused(peer, now);
            indirectPings.refused(peer);
            if (members.states().isSuspect(peer)) {
                members.declareDead(peer, now);
            }
        }
    }

    /** Returns whether the peer is a member, or was one recently. */
    public boolean remembers(Peer peer) {
        return members.states().of(peer) != null;
    }

    /** Returns a member that reaches a peer that this node can't, or null if none is needed or known. */
    public @Nullable Peer relayTo(Peer peer) {
        return members.states().relayTo(peer).orElse(null);
    }

    /** Probes a member out of turn. */
    public void probeSoon(Peer peer) {
        prober.probeSoon(peer);
    }

    /** Returns whether any failed member might still return with stale state. */
    public boolean mayAnyReturn() {
        return members.states().gone().stream().anyMatch(each -> each.status() == MemberStatus.FAILED);
    }

    /** Returns all live members, including this node unless it has left. */
    public List<Peer> members() {
        var all = new ArrayList<>(members.states().live().all());
        if (!left) {
            all.add(self);
        }
        return all;
    }
}
