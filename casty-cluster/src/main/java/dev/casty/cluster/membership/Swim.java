package dev.casty.cluster.membership;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.membership.SwimMessage.Ack;
import dev.casty.cluster.membership.SwimMessage.Compare;
import dev.casty.cluster.membership.SwimMessage.Gossip;
import dev.casty.cluster.membership.SwimMessage.Mistaken;
import dev.casty.cluster.membership.SwimMessage.Nack;
import dev.casty.cluster.membership.SwimMessage.Ping;
import dev.casty.cluster.membership.SwimMessage.PingRequest;
import dev.casty.cluster.membership.SwimMessage.State;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * One node's state machine for the SWIM membership and failure detection protocol, with the Lifeguard extensions.
 *
 * <p>In each protocol period it probes one member ({@link Prober}), and it pings others on request
 * ({@link IndirectPings}). Updates are merged by {@link Members} and piggybacked on these messages, and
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
    private static final int MAX_GOOD_BYES = 64;
    /** Roughly how many members notify a suspect per period. */
    private static final int WARNERS = 8;

    private final Peer self;
    private final SwimSettings settings;
    private final RandomGenerator random;
    private final Effects effects;
    private final Members members;
    private final Prober prober;
    private final IndirectPings indirectPings;
    private final AntiEntropy antiEntropy;
    private long nextRound;
    private long last;
    private boolean left;

    public Swim(Peer self, SwimSettings settings, RandomGenerator random, Effects effects, long now) {
        this.self = self;
        this.settings = settings;
        this.random = random;
        this.effects = effects;
        last = now;
        var health = new LocalHealth();
        members = new Members(self, settings, random, effects, health, now);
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
        sayGoodBye();
    }

    private void sayGoodBye() {
        var goodBye = new Gossip(self, List.of(members.states().own().rumor()));
        members.states()
                .live()
                .some(MAX_GOOD_BYES, each -> true)
                .forEach(each -> effects.send(each.address(), goodBye));
    }

    // ---- timers

    /** Runs the work that is due. Call it at or after {@link #nextDeadline}. */
    public void tick(long now) {
        wake(now);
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
            sayGoodBye();
        } else {
            antiEntropy.round();
            members.states().someSuspect().ifPresent(this::warn);
        }
    }

    /** Notifies a suspect so that it can refute in time (Lifeguard §IV.C). Only a few members need to do this. */
    private void warn(Peer suspect) {
        if (random.nextInt(members.states().live().size()) < WARNERS) {
            prober.warn(suspect);
        }
    }

    /** Postpones long-overdue deadlines: this node was paused and couldn't receive, so no peer is to blame. */
    private void wake(long now) {
        // A deadline can be in the past when it is set, if a confirmation shortens a suspicion.
        long late = now - Math.max(last, nextDeadline());
        last = now;
        if (late > settings.periodNanos()) {
            // Allow extra time for the messages that queued up during the pause.
            long shift = late + settings.pingTimeoutNanos();
            nextRound += shift;
            prober.shift(shift);
            indirectPings.shift(shift);
            members.shift(shift);
        }
    }

    /** Returns when {@link #tick} is next due. */
    public long nextDeadline() {
        long others = Math.min(members.nextDeadline(), indirectPings.nextDeadline());
        return Math.min(nextRound, left ? others : Math.min(prober.nextDeadline(), others));
    }

    // ---- network events

    public void receive(SwimMessage message, long now) {
        if (message.from().equals(self)) {
            return; // a seed that is an alias of this node
        }
        wake(now);
        boolean wasAlone = members.states().live().size() == 0;
        message.rumors().forEach(each -> hear(each, now));
        if (members.states().of(message.from()) == null) {
            // The sender is evidently alive. It will gossip its actual incarnation itself.
            hear(new Rumor(message.from(), Status.ALIVE, 0, message.from().uid()), now);
        }
        switch (message) {
            case Ping ping -> answer(ping);
            case Ack ack -> {
                prober.answered(ack);
                indirectPings.answered(ack.number());
            }
            case PingRequest request -> indirectPings.run(request, prober.nextNumber(), now);
            case Nack nack -> prober.nacked(nack);
            case Mistaken mistaken -> bury(mistaken, now);
            case Gossip gossip -> {}
            case Compare compare -> antiEntropy.compared(compare);
            case State state -> {
                antiEntropy.told(state);
                if (wasAlone) {
                    greetAll();
                }
            }
        }
    }

    /**
     * Pings all members after joining. They ignore this node's items until they know it, and gossip would take several
     * periods to reach them all.
     */
    private void greetAll() {
        members.states().live().all().forEach(prober::ping);
    }

    private void hear(Rumor rumor, long now) {
        if (members.hear(rumor, now)) {
            prober.ping(rumor.peer());
        }
    }

    private void answer(Ping ping) {
        var news = members.newsFor(ping.from());
        effects.send(
                ping.from().address(),
                ping.to().equals(self) ? new Ack(self, ping.number(), news) : new Mistaken(self, ping.to(), news));
    }

    private void bury(Mistaken mistaken, long now) {
        if (mistaken.meant().address().equals(mistaken.from().address())) {
            members.bury(mistaken.meant(), now);
        }
    }

    /** Handles a refused connection, which means that nothing is listening at the address. */
    public void refused(NodeAddress address, long now) {
        wake(now);
        for (var peer : members.states().liveAt(address)) {
            prober.refused(peer, now);
            indirectPings.refused(peer);
            if (members.states().isSuspect(peer)) {
                members.bury(peer, now);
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
        return members.states().gone().stream().anyMatch(each -> each.status() == Status.FAILED);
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
