package dev.casty.cluster;

import dev.casty.runtime.storage.StableHash;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * A consistent hash ring that maps keys to nodes (Karger et al., "Consistent Hashing and Random Trees", STOC 1997).
 * Adding or removing a node moves only that node's keys, which are about 1/n of all keys on a ring of n nodes.
 *
 * <p>Each node occupies many positions on the ring, called virtual nodes. The hash function is the same in every JVM,
 * so rings with the same nodes and the same number of virtual nodes map keys identically, regardless of the order in
 * which the nodes were added.
 *
 * <p>This class is thread-safe. Lookups never block, and see the ring either before or after a concurrent change.
 *
 * @since 0.1.0
 */
public final class HashRing {
    /** The default number of virtual nodes per node. With it, the nodes' shares of the keys vary by about 10%. */
    public static final int DEFAULT_VIRTUAL_NODES = 150;

    private static final int MAX_VIRTUAL_NODES = 100_000;

    private final int virtualNodes;
    private volatile Places places = Places.NONE;

    /** An immutable snapshot of the ring: the sorted positions and the owner of each. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Places(SortedSet<String> nodes, long[] positions, String[] owners) {
        static final Places NONE = new Places(Collections.emptySortedSet(), new long[0], new String[0]);

        /** Returns a copy with the positions of a node that isn't on the ring yet. */
        Places with(String node, int virtualNodes) {
            long[] added = positionsOf(node, virtualNodes);
            int size = positions.length + added.length;
            var merged = new Places(copyOfNodes(), new long[size], new String[size]);
            merged.nodes.add(node);
            int old = 0;
            int young = 0;
            for (int at = 0; at < size; at++) {
                if (young == added.length || (old < positions.length && isBefore(old, added[young], node))) {
                    merged.put(at, positions[old], owners[old++]);
                } else {
                    merged.put(at, added[young++], node);
                }
            }
            return merged;
        }

        private static long[] positionsOf(String node, int virtualNodes) {
            long hash = StableHash.of(node);
            return IntStream.range(0, virtualNodes)
                    .mapToLong(number -> StableHash.numbered(hash, number))
                    .sorted()
                    .toArray();
        }

        /** Breaks ties by node name, so that all rings order colliding positions in the same way. */
        private boolean isBefore(int at, long position, String owner) {
            return positions[at] < position || (positions[at] == position && owners[at].compareTo(owner) < 0);
        }

        Places without(String node) {
            int size = 0;
            for (var owner : owners) {
                size += owner.equals(node) ? 0 : 1;
            }
            var rest = new Places(copyOfNodes(), new long[size], new String[size]);
            rest.nodes.remove(node);
            int next = 0;
            for (int at = 0; at < positions.length; at++) {
                if (!owners[at].equals(node)) {
                    rest.put(next++, positions[at], owners[at]);
                }
            }
            return rest;
        }

        private SortedSet<String> copyOfNodes() {
            return new TreeSet<>(nodes);
        }

        private void put(int at, long position, String owner) {
            positions[at] = position;
            owners[at] = owner;
        }

        /** Returns the index of the first virtual node at or after the position, wrapping around at the end. */
        int next(long position) {
            int found = Arrays.binarySearch(positions, position);
            if (found < 0) {
                int behind = -found - 1;
                return behind == positions.length ? 0 : behind;
            }
            while (found > 0 && positions[found - 1] == position) {
                found--;
            }
            return found;
        }
    }

    /** Creates an empty ring with {@value #DEFAULT_VIRTUAL_NODES} virtual nodes per node. */
    public HashRing() {
        this(DEFAULT_VIRTUAL_NODES);
    }

    /**
     * Creates an empty ring.
     *
     * @param virtualNodes the number of virtual nodes per node, from 1 to 100,000. The imbalance between nodes shrinks
     *     with the square root of this number. Each virtual node takes about 16 bytes, and makes adding and removing
     *     nodes slower
     * @throws IllegalArgumentException if the number is out of range
     */
    public HashRing(int virtualNodes) {
        if (virtualNodes < 1 || virtualNodes > MAX_VIRTUAL_NODES) {
            throw new IllegalArgumentException(
                    "virtualNodes must be between 1 and " + MAX_VIRTUAL_NODES + ", but was " + virtualNodes);
        }
        this.virtualNodes = virtualNodes;
    }

    /** Creates an independent copy of a ring. */
    public HashRing(HashRing other) {
        virtualNodes = other.virtualNodes;
        places = other.places;
    }

    /** Adds a node. Does nothing if the node is already on the ring. */
    public synchronized void addNode(String node) {
        Objects.requireNonNull(node, "node");
        if (!places.nodes().contains(node)) {
            places = places.with(node, virtualNodes);
        }
    }

    /** Removes a node. Does nothing if the node is not on the ring. */
    public synchronized void removeNode(String node) {
        Objects.requireNonNull(node, "node");
        if (places.nodes().contains(node)) {
            places = places.without(node);
        }
    }

    /** Returns a snapshot of the nodes, sorted by name. */
    public List<String> nodes() {
        return List.copyOf(places.nodes());
    }

    /** Returns the node that owns the key, or an empty optional if the ring has no nodes. */
    public Optional<String> nodeOf(String key) {
        var now = places;
        return now.owners().length == 0 ? Optional.empty() : Optional.of(now.owners()[now.next(StableHash.of(key))]);
    }

    /**
     * Returns the first {@code count} distinct nodes for a key in ring order, or all nodes if there are fewer. The list
     * starts with the key's owner, and each later node would own the key if the nodes before it were removed.
     *
     * @throws IllegalArgumentException if {@code count} is negative
     */
    public List<String> preferenceList(String key, int count) {
        if (count < 0) {
            throw new IllegalArgumentException("count must not be negative, but was " + count);
        }
        var now = places;
        int wanted = Math.min(count, now.nodes().size());
        var found = new LinkedHashSet<String>();
        for (int at = wanted == 0 ? 0 : now.next(StableHash.of(key)); found.size() < wanted; at++) {
            found.add(now.owners()[at % now.owners().length]);
        }
        return List.copyOf(found);
    }
}
