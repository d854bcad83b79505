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
    private final SwimEffects effects;
    private final MembershipList members;
    private final LocalHealth health;

    private long lastNumber;
    private @Nullable Probe probe;
    private long nextPeriod;
    /** A peer to probe out of turn. */
    private @Nullable Peer urgent;

    private boolean wasUrgent;

    /** The probe of the current period. */
    private static final class Probe {
        private final Peer target;
        private final long number;
        private long indirectAt;
        private boolean acked;
        private boolean refused;
        /** The number of ping requests sent, or -1 before the indirect phase. */
        private int requested = -1;

        private int nacks;

        Probe(Peer target, long number, long indirectAt) {
            this.target = target;
            this.number = number;
            this.indirectAt = indirectAt;
        }

        boolean needsIndirectProbe() {
            return !acked && requested < 0;
        }
    }

    /** Creates a prober whose first period starts at the given time. */
    Prober(
            Peer self,
            SwimSettings settings,
            SwimEffects effects,
            MembershipList members,
            LocalHealth health,
            long firstPeriod) {
        this.self = self;
        this.settings = settings;
        this.effects = effects;
        this.members = members;
        this.health = health;
        nextPeriod = firstPeriod;
    }

    void tick(long now) {
        var current = probe;
        if (current != null && current.needsIndirectProbe() && current.indirectAt - now <= 0) {
            probeIndirectly(current);
        }
        if (nextPeriod - now <= 0) {
            finishPeriod(now);
            startPeriod(now);
        }
    }

    private void finishPeriod(long now) {
        var ended = probe;
        probe = null;
        if (ended == null || ended.acked) {
            return;
        }
        if (ended.refused) {
            members.declareDead(ended.target, now);
        } else {
            // Missing nacks suggest that the problem is on this node's side.
            health.degrade(1 + Math.max(0, ended.requested - ended.nacks));
            members.suspect(ended.target, now);
        }
    }

    private void startPeriod(long now) {
        nextPeriod = now + health.scaled(settings.periodNanos());
        nextTarget().ifPresent(target -> {
            probe = new Probe(target, ping(target), now + health.scaled(settings.pingTimeoutNanos()));
        });
    }

    /** Urgent probes get at most every other period, so that the regular order keeps advancing. */
    private Optional<Peer> nextTarget() {
        var requested = urgent;
        urgent = null;
        wasUrgent = requested != null && !wasUrgent && members.states().isLive(requested);
        return wasUrgent
                ? Optional.ofNullable(requested)
                : members.states().live().next();
    }

    /** Probes a peer out of turn, to learn whether and through which member it is reachable. */
    void probeSoon(Peer peer) {
        urgent = peer;
    }

    private void probeIndirectly(Probe current) {
        var helpers = helpersFor(current.target);
        current.requested = helpers.size();
        helpers.forEach(each -> effects.send(
                each.address(), new PingRequest(self, current.target, current.number, members.piggybackFor(each))));
    }

    /** Chooses the last successful relay plus random members, so that a working path is found and then kept. */
    private List<Peer> helpersFor(Peer target) {
        var helpers = new ArrayList<Peer>();
        members.states().relayTo(target).ifPresent(helpers::add);
        helpers.addAll(members.states()
                .live()
                .sample(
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
    void notifySuspect(Peer suspect) {
        ping(suspect);
        var helpers = helpersFor(suspect);
        if (!helpers.isEmpty()) {
            var helper = helpers.getFirst();
            effects.send(helper.address(), new PingRequest(self, suspect, nextNumber(), members.piggybackFor(helper)));
        }
    }

    /** Pings a peer and returns the ping's sequence number. */
    long ping(Peer peer) {
        long number = nextNumber();
        effects.send(peer.address(), new Ping(self, peer, number, members.piggybackFor(peer)));
        return number;
    }

    long nextNumber() {
        return ++lastNumber;
    }

    /** Handles an ack of a direct or indirect ping. */
    void onAck(Ack ack) {
        var current = probe;
        if (current != null && ack.number() == current.number && !current.acked) {
            current.acked = true;
            reached(current.target, ack.from());
            health.improve();
        }
    }

    private void reached(Peer target, Peer by) {
        var state = members.states().of(target);
        if (state != null) {
            state.reachedThrough(by.equals(target) ? null : by);
        }
    }

    void onNack(Nack nack) {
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
        boolean mayShortenPeriod = current == null || current.acked;
        if (current != null && current.target.equals(peer)) {
            current.refused = true;
            current.indirectAt = now;
            mayShortenPeriod = true;
        } else {
            probeSoon(peer);
        }
        if (mayShortenPeriod) {
            nextPeriod = Math.min(nextPeriod, now + settings.periodNanos());
        }
    }

    long nextDeadline() {
        var current = probe;
        return current != null && current.needsIndirectProbe() ? Math.min(nextPeriod, current.indirectAt) : nextPeriod;
    }

    /** Postpones all deadlines after this node was paused. */
    void postpone(long nanos) {
        nextPeriod += nanos;
        if (probe != null) {
            probe.indirectAt += nanos;
        }
    }
}
