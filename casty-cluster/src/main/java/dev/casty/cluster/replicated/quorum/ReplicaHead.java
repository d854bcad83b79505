package dev.casty.cluster.replicated.quorum;

import java.util.Comparator;

/**
 * The position of the last entry in a replica's copy of a state, used to find the newest copy. It is unique per key,
 * because an epoch has one primary, which uses each sequence number once.
 *
 * @param epoch the epoch in which the entry was written
 * @param sequence the entry's number, counted from 1 for each key
 */
public record ReplicaHead(long epoch, long sequence) implements Comparable<ReplicaHead> {
    /** The head of a state without any entry. */
    public static final ReplicaHead NONE = new ReplicaHead(0, 0);

    private static final Comparator<ReplicaHead> ORDER =
            Comparator.comparingLong(ReplicaHead::epoch).thenComparingLong(ReplicaHead::sequence);

    /** Orders by epoch first, so a later primary's entry wins regardless of its sequence number. */
    @Override
    public int compareTo(ReplicaHead other) {
        return ORDER.compare(this, other);
    }
}
