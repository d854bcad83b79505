package dev.casty.cluster.membership;

import dev.casty.cluster.placement.StableHash;
import java.util.Arrays;
import java.util.List;

/**
 * An incremental checksum of the live members and their incarnations, used for anti-entropy. Peers are hashed into
 * {@value #PARTS} buckets, so that two nodes exchange only the buckets that differ.
 */
final class Digests {
    static final int PARTS = 64;
    /** The bit set of all buckets. */
    static final long ALL = -1;
    /** With up to this many members, a single checksum is cheaper than one per bucket. */
    private static final int FEW = 32;

    private final long[] sums = new long[PARTS];
    private int counted;

    static int partOf(Peer peer) {
        return (int) (StableHash.mix(peer.uid()) & (PARTS - 1));
    }

    void add(Rumor rumor) {
        if (rumor.status().isLive()) {
            sums[partOf(rumor.peer())] += digestOf(rumor);
            counted++;
        }
    }

    void remove(Rumor rumor) {
        if (rumor.status().isLive()) {
            sums[partOf(rumor.peer())] -= digestOf(rumor);
            counted--;
        }
    }

    private static long digestOf(Rumor rumor) {
        long address = StableHash.of(rumor.peer().address().toString());
        return StableHash.numbered(StableHash.numbered(address, rumor.peer().uid()), rumor.incarnation());
    }

    /** Returns the total for a small cluster, and otherwise the checksum of each bucket. */
    List<Long> toCompare() {
        return counted <= FEW ? whole() : Arrays.stream(sums).boxed().toList();
    }

    List<Long> whole() {
        return List.of(Arrays.stream(sums).sum());
    }

    /** Returns the bit set of the buckets in which another node's digest differs. */
    long differences(List<Long> others) {
        if (others.size() != PARTS) {
            return others.equals(whole()) ? 0 : ALL;
        }
        long differences = 0;
        for (int part = 0; part < PARTS; part++) {
            if (others.get(part) != sums[part]) {
                differences |= 1L << part;
            }
        }
        return differences;
    }
}
