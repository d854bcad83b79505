package dev.casty.cluster.membership;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * The order in which live peers are probed: round-robin, reshuffled after each round, with new members inserted at
 * random. This guarantees that a dead node is probed within two rounds (SWIM §4.3).
 *
 * <p>Adding, removing and advancing take constant time, apart from the shuffle once per round.
 */
final class ProbeOrder {
    private final RandomGenerator random;
    /** The peers already probed in this round, followed by those still waiting. */
    private final List<Peer> peers = new ArrayList<>();

    private final Map<Peer, Integer> places = new HashMap<>();
    private int next;

    ProbeOrder(RandomGenerator random) {
        this.random = random;
    }

    /** Adds a peer, which must be absent. */
    void add(Peer peer) {
        int last = peers.size();
        peers.add(peer);
        places.put(peer, last);
        int place = random.nextInt(last + 1);
        if (place < next) {
            // It landed among the peers already probed, so it waits for the next round.
            place = next++;
        }
        swap(place, last);
    }

    /** Removes a peer, which must be present. */
    void remove(Peer peer) {
        int place = Objects.requireNonNull(places.remove(peer));
        if (place < next) {
            // Move the gap into the waiting section, so that no peer is skipped or probed twice.
            next--;
            swap(place, next);
            place = next;
        }
        swap(place, peers.size() - 1);
        peers.removeLast();
    }

    private void swap(int place, int other) {
        var peer = peers.get(place);
        put(place, peers.get(other));
        put(other, peer);
    }

    private void put(int place, Peer peer) {
        peers.set(place, peer);
        places.computeIfPresent(peer, (same, before) -> place);
    }

    Optional<Peer> next() {
        if (peers.isEmpty()) {
            return Optional.empty();
        }
        if (next == peers.size()) {
            shuffle();
            next = 0;
        }
        return Optional.of(peers.get(next++));
    }

    private void shuffle() {
        for (int last = peers.size() - 1; last > 0; last--) {
            swap(random.nextInt(last + 1), last);
        }
    }

    /** Returns up to {@code count} random peers that match the filter. */
    List<Peer> some(int count, Predicate<Peer> which) {
        var some = new ArrayList<Peer>();
        int size = peers.size();
        int first = size == 0 ? 0 : random.nextInt(size);
        for (int i = 0; i < size && some.size() < count; i++) {
            // Consecutive peers are random enough, because the list is reshuffled every round.
            var peer = peers.get((first + i) % size);
            if (which.test(peer)) {
                some.add(peer);
            }
        }
        return some;
    }

    List<Peer> all() {
        return List.copyOf(peers);
    }

    int size() {
        return peers.size();
    }
}
