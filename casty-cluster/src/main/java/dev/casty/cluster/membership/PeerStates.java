package dev.casty.cluster.membership;

import dev.casty.cluster.NodeAddress;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The membership records of all known peers, with indexes by status so that handling a message needs no full scan. */
final class PeerStates {
    private final RandomGenerator random;
    private final Map<Peer, PeerState> all = new LinkedHashMap<>();
    private final PeerState own;
    private final ProbeOrder live;
    private final Set<PeerState> suspects = new LinkedHashSet<>();
    /** Members that have failed or left, oldest first. */
    private final Set<PeerState> gone = new LinkedHashSet<>();

    private final MembershipDigest digests = new MembershipDigest();

    PeerStates(Rumor own, RandomGenerator random, long now) {
        this.random = random;
        this.own = new PeerState(own, now);
        live = new ProbeOrder(random);
        all.put(own.peer(), this.own);
        digests.add(own);
    }

    /** Adds a previously unknown peer. */
    PeerState add(Rumor rumor, long now) {
        var state = new PeerState(rumor, now);
        all.put(rumor.peer(), state);
        digests.add(rumor);
        reindex(state, false);
        return state;
    }

    void change(PeerState state, Rumor rumor, long now) {
        boolean wasLive = state.isLive();
        digests.remove(state.rumor());
        digests.add(rumor);
        state.change(rumor, now);
        if (state != own) {
            reindex(state, wasLive);
        }
    }

    private void reindex(PeerState state, boolean wasLive) {
        if (state.isLive() && !wasLive) {
            live.add(state.peer());
        } else if (wasLive && !state.isLive()) {
            live.remove(state.peer());
        }
        suspects.remove(state);
        gone.remove(state);
        if (!state.isLive()) {
            gone.add(state);
        } else if (state.status() == MemberStatus.SUSPECT) {
            suspects.add(state);
        }
    }

    /** Forgets a member that has failed or left. */
    void remove(PeerState state) {
        all.remove(state.peer());
        gone.remove(state);
    }

    @Nullable
    PeerState of(Peer peer) {
        return all.get(peer);
    }

    PeerState own() {
        return own;
    }

    /** Returns the live members other than this node. */
    ProbeOrder live() {
        return live;
    }

    Set<PeerState> suspects() {
        return suspects;
    }

    Set<PeerState> gone() {
        return gone;
    }

    boolean isLive(Peer peer) {
        var state = of(peer);
        return state != null && state.isLive();
    }

    boolean isSuspect(Peer peer) {
        var state = of(peer);
        return state != null && state.status() == MemberStatus.SUSPECT;
    }

    /** Returns the live members at an address. There can be several after an unnoticed restart. */
    List<Peer> liveAt(NodeAddress address) {
        return live.sample(Integer.MAX_VALUE, each -> each.address().equals(address));
    }

    /** Returns a live member that can reach a peer that this node can't. */
    Optional<Peer> relayTo(Peer peer) {
        return Optional.ofNullable(of(peer)).map(PeerState::relay).filter(this::isLive);
    }

    Optional<Peer> randomSuspect() {
        return pickRandom(suspects.stream());
    }

    Optional<Peer> randomFailed() {
        return pickRandom(gone.stream().filter(each -> each.status() == MemberStatus.FAILED));
    }

    private Optional<Peer> pickRandom(Stream<PeerState> states) {
        var candidates = states.toList();
        return candidates.isEmpty()
                ? Optional.empty()
                : Optional.of(candidates.get(random.nextInt(candidates.size())).peer());
    }

    /** Returns when the earliest suspicion expires. */
    long nextDeadline() {
        long next = Long.MAX_VALUE;
        for (var each : suspects) {
            next = Math.min(next, each.suspicion().deadline());
        }
        return next;
    }

    /** Returns the rumors about all peers in the given bit set of digest buckets. */
    List<Rumor> rumors(long buckets) {
        return all.values().stream()
                .map(PeerState::rumor)
                .filter(each -> (buckets >>> MembershipDigest.bucketOf(each.peer()) & 1) != 0)
                .toList();
    }

    MembershipDigest digests() {
        return digests;
    }
}
