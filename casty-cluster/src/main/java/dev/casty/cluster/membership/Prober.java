package dev.casty.cluster.membership;

import dev.casty.cluster.membership.SwimMessage.Ack;
import dev.casty.cluster.membership.SwimMessage.Nack;
import dev.casty.cluster.membership.SwimMessage.Ping;
import dev.casty.cluster.membership.SwimMessage.PingRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * SWIM's failure detector (§3.1), which probes one peer per protocol period. If a direct ping times out, it asks a few
 * members to ping indirectly; if there is no ack by the end of the period, the peer becomes a suspect.
 */
final class Prober {
    private final Peer self;
    private final SwimSettings settings;
    private final Effects effects;
    private final Members members;
    private final LocalHealth health;

    private long numbers;
    private @Nullable Probe probe;
    private long nextPeriod;
    /** A peer to probe out of turn. */
    private @Nullable Peer urgent;

    private boolean wasUrgent;

    /** The probe of the current period. */
    private static final class Probe {
        private final Peer target;
        private final long number;
        private long askOthersAt;
        private boolean answered;
        private boolean refused;
        /** The number of ping requests sent, or -1 before the indirect phase. */
        private int asked = -1;

        private int nacks;

        Probe(Peer target, long number, long askOthersAt) {
            this.target = target;
            this.number = number;
            this.askOthersAt = askOthersAt;
        }

        boolean isToBeAskedOfOthers() {
            return !answered && asked < 0;
        }
    }

    /** Creates a prober whose first period starts at the given time. */
    Prober(Peer self, SwimSettings settings, Effects effects, Members members, LocalHealth health, long begin) {
        this.self = self;
        this.settings = settings;
        this.effects = effects;
        this.members = members;
        this.health = health;
        nextPeriod = begin;
    }

    void tick(long now) {
        var current = probe;
        if (current != null && current.isToBeAskedOfOthers() && current.askOthersAt - now <= 0) {
            askOthers(current);
        }
        if (nextPeriod - now <= 0) {
            judge(now);
            begin(now);
        }
    }

    private void judge(long now) {
        var ended = probe;
        probe = null;
        if (ended == null || ended.answered) {
            return;
        }
        if (ended.refused) {
            members.bury(ended.target, now);
        } else {
            // Missing nacks suggest that the problem is on this node's side.
            health.worse(1 + Math.max(0, ended.asked - ended.nacks));
            members.suspect(ended.target, now);
        }
    }

    private void begin(long now) {
        nextPeriod = now + health.scaled(settings.periodNanos());
        nextTarget().ifPresent(target -> {
            probe = new Probe(target, ping(target), now + health.scaled(settings.pingTimeoutNanos()));
        });
    }

    /** Urgent probes get at most every other period, so that the regular order keeps advancing. */
    private Optional<Peer> nextTarget() {
        var asked = urgent;
        urgent = null;
        wasUrgent = asked != null && !wasUrgent && members.states().isLive(asked);
        return wasUrgent ? Optional.ofNullable(asked) : members.states().live().next();
    }

    /** Probes a peer out of turn, to learn whether and through which member it is reachable. */
    void probeSoon(Peer peer) {
        urgent = peer;
    }

    private void askOthers(Probe of) {
        var helpers = helpersFor(of.target);
        of.asked = helpers.size();
        helpers.forEach(each ->
                effects.send(each.address(), new PingRequest(self, of.target, of.number, members.newsFor(each))));
    }

    /** Chooses the last successful relay plus random members, so that a working path is found and then kept. */
    private List<Peer> helpersFor(Peer target) {
        var helpers = new ArrayList<Peer>();
        members.states().relayTo(target).ifPresent(helpers::add);
        helpers.addAll(members.states()
                .live()
                .some(
                        settings.fanout() - helpers.size(),
                        each -> !each.equals(target)
                                && !helpers.contains(each)
                                && !members.states().isSuspect(each)));
        return helpers;
    }

    /**
     * Notifies a suspect directly and through one other member. If only the direct link is broken, gossip alone may not
     * bring the refutation back before the suspicion expires.
     */
    void warn(Peer suspect) {
        ping(suspect);
        var helpers = helpersFor(suspect);
        if (!helpers.isEmpty()) {
            var helper = helpers.getFirst();
            effects.send(helper.address(), new PingRequest(self, suspect, nextNumber(), members.newsFor(helper)));
        }
    }

    /** Pings a peer and returns the ping's sequence number. */
    long ping(Peer peer) {
        long number = nextNumber();
        effects.send(peer.address(), new Ping(self, peer, number, members.newsFor(peer)));
        return number;
    }

    long nextNumber() {
        return ++numbers;
    }

    /** Handles an ack of a direct or indirect ping. */
    void answered(Ack ack) {
        var current = probe;
        if (current != null && ack.number() == current.number && !current.answered) {
            current.answered = true;
            reached(current.target, ack.from());
            health.better();
        }
    }

    private void reached(Peer target, Peer by) {
        var state = members.states().of(target);
        if (state != null) {
            state.reachedThrough(by.equals(target) ? null : by);
        }
    }

    void nacked(Nack nack) {
        var current = probe;
        if (current != null && nack.number() == current.number) {
            current.nacks++;
        }
    }

    /**
     * Handles a refused connection by skipping the direct ping timeout. Other members may still reach the peer, so they
     * get one unscaled period: the local health multiplier is meant for silent peers only.
     */
    void refused(Peer peer, long now) {
        var current = probe;
        boolean mayGoOn = current == null || current.answered;
        if (current != null && current.target.equals(peer)) {
            current.refused = true;
            current.askOthersAt = now;
            mayGoOn = true;
        } else {
            probeSoon(peer);
        }
        if (mayGoOn) {
            nextPeriod = Math.min(nextPeriod, now + settings.periodNanos());
        }
    }

    long nextDeadline() {
        var current = probe;
        return current != null && current.isToBeAskedOfOthers()
                ? Math.min(nextPeriod, current.askOthersAt)
                : nextPeriod;
    }

    /** Postpones all deadlines after this node was paused. */
    void shift(long nanos) {
        nextPeriod += nanos;
        if (probe != null) {
            probe.askOthersAt += nanos;
        }
    }
}
