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

    private final Map<Peer, Integer> indexes = new HashMap<>();
    private int next;

    ProbeOrder(RandomGenerator random) {
        this.random = random;
    }

    /** Adds a peer, which must be absent. */
    void add(Peer peer) {
        int last = peers.size();
        peers.add(peer);
        indexes.put(peer, last);
        int index = random.nextInt(last + 1);
        if (index < next) {
            // It landed among the peers already probed, so it waits for the next round.
            index = next++;
        }
        swap(index, last);
    }

    /** Removes a peer, which must be present. */
    void remove(Peer peer) {
        int index = Objects.requireNonNull(indexes.remove(peer));
        if (index < next) {
            // Move the gap into the waiting section, so that no peer is skipped or probed twice.
            next--;
            swap(index, next);
            index = next;
        }
        swap(index, peers.size() - 1);
        peers.removeLast();
    }

    private void swap(int index, int other) {
        var peer = peers.get(index);
        put(index, peers.get(other));
        put(other, peer);
    }

    private void put(int index, Peer peer) {
        peers.set(index, peer);
        indexes.computeIfPresent(peer, (same, before) -> index);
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
    List<Peer> sample(int count, Predicate<Peer> filter) {
        var sampled = new ArrayList<Peer>();
        int size = peers.size();
        int first = size == 0 ? 0 : random.nextInt(size);
        for (int i = 0; i < size && sampled.size() < count; i++) {
            // Consecutive peers are random enough, because the list is reshuffled every round.
            var peer = peers.get((first + i) % size);
            if (filter.test(peer)) {
                sampled.add(peer);
            }
        }
        return sampled;
    }

    List<Peer> all() {
        return List.copyOf(peers);
    }

    int size() {
        return peers.size();
    }
}
