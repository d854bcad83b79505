package dev.casty.cluster.membership;

import dev.casty.runtime.storage.StableHash;
import java.util.Arrays;
import java.util.List;

/**
 * An incremental checksum of the live members and their incarnations, used for anti-entropy. Peers are hashed into
 * {@value #BUCKETS} buckets, so that two nodes exchange only the buckets that differ.
 */
final class MembershipDigest {
    static final int BUCKETS = 64;
    /** The bit set of all buckets. */
    static final long ALL = -1;
    /** With up to this many members, a single checksum is cheaper than one per bucket. */
    private static final int SMALL_CLUSTER = 32;

    private final long[] sums = new long[BUCKETS];
    private int liveCount;

    static int bucketOf(Peer peer) {
        return (int) (StableHash.mix(peer.uid()) & (BUCKETS - 1));
    }

    void add(Rumor rumor) {
        if (rumor.status().isLive()) {
            sums[bucketOf(rumor.peer())] += digestOf(rumor);
            liveCount++;
        }
    }

    void remove(Rumor rumor) {
        if (rumor.status().isLive()) {
            sums[bucketOf(rumor.peer())] -= digestOf(rumor);
            liveCount--;
        }
    }

    private static long digestOf(Rumor rumor) {
        long address = StableHash.of(rumor.peer().address().toString());
        return StableHash.numbered(StableHash.numbered(address, rumor.peer().uid()), rumor.incarnation());
    }

    /** Returns the total for a small cluster, and otherwise the checksum of each bucket. */
    List<Long> toCompare() {
        return liveCount <= SMALL_CLUSTER
                ? total()
                : Arrays.stream(sums).boxed().toList();
    }

    List<Long> total() {
        return List.of(Arrays.stream(sums).sum());
    }

    /** Returns the bit set of the buckets in which another node's digest differs. */
    long differences(List<Long> others) {
        if (others.size() != BUCKETS) {
            return others.equals(total()) ? 0 : ALL;
        }
        long differences = 0;
        for (int bucket = 0; bucket < BUCKETS; bucket++) {
            if (others.get(bucket) != sums[bucket]) {
                differences |= 1L << bucket;
            }
        }
        return differences;
    }
}
