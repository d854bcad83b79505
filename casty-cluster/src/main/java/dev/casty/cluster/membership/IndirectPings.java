package dev.casty.cluster.membership;

import dev.casty.cluster.membership.SwimMessage.Ack;
import dev.casty.cluster.membership.SwimMessage.Nack;
import dev.casty.cluster.membership.SwimMessage.Ping;
import dev.casty.cluster.membership.SwimMessage.PingRequest;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Handles ping requests by probing a peer on behalf of a member that can't reach it (SWIM §3.1). */
final class IndirectPings {
    /** The limit of pending pings. Further requests are ignored. */
    private static final int MAX_PENDING = 256;
    /** The fraction of the ping timeout after which a nack is sent, so that it arrives while the requester waits. */
    private static final double NACK_AFTER = 0.8;

    private final Peer self;
    private final SwimSettings settings;
    private final SwimEffects effects;
    private final MembershipList members;
    /** Keyed by ping sequence number, oldest first. */
    private final Map<Long, RelayedPing> pings = new LinkedHashMap<>();

    private static final class RelayedPing {
        private final PingRequest request;
        private long nackAt;
        private boolean nacked;

        RelayedPing(PingRequest request, long nackAt) {
            this.request = request;
            this.nackAt = nackAt;
        }
    }

    IndirectPings(Peer self, SwimSettings settings, SwimEffects effects, MembershipList members) {
        this.self = self;
        this.settings = settings;
        this.effects = effects;
        this.members = members;
    }

    /** Pings the request's target with the given sequence number. */
    void onRequest(PingRequest request, long number, long now) {
        if (pings.size() < MAX_PENDING) {
            pings.put(number, new RelayedPing(request, now + (long) (settings.pingTimeoutNanos() * NACK_AFTER)));
            var target = request.target();
            effects.send(target.address(), new Ping(self, target, number, members.piggybackFor(target)));
        }
    }

    /** Forwards the target's ack to the requester, even if a nack was already sent. */
    void onAck(long number) {
        var ping = pings.remove(number);
        if (ping != null) {
            var requester = ping.request.from();
            effects.send(requester.address(), new Ack(self, ping.request.number(), members.piggybackFor(requester)));
        }
    }

    /** Sends nacks immediately, because the target refused the connection. */
    void refused(Peer peer) {
        pings.values().stream()
                .filter(each -> each.request.target().equals(peer))
                .forEach(this::nack);
    }

    void tick(long now) {
        for (var each : List.copyOf(pings.entrySet())) {
            var ping = each.getValue();
            if (ping.nackAt - now <= 0) {
                nack(ping);
            }
            if (ping.nackAt + settings.periodNanos() - now <= 0) {
                pings.remove(each.getKey());
            }
        }
    }

    private void nack(RelayedPing ping) {
        if (!ping.nacked) {
            ping.nacked = true;
            var requester = ping.request.from();
            effects.send(requester.address(), new Nack(self, ping.request.number(), members.piggybackFor(requester)));
        }
    }

    long nextDeadline() {
        return pings.values().stream()
                .filter(each -> !each.nacked)
                .mapToLong(each -> each.nackAt)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** Postpones all deadlines after this node was paused. */
    void postpone(long nanos) {
        pings.values().forEach(each -> each.nackAt += nanos);
    }
}
