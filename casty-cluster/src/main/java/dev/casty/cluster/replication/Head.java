package dev.casty.cluster.replication;

import java.util.Comparator;

/**
 * The position of the last entry in a replica's copy of a state, used to find the newest copy. It is unique per key,
 * because an epoch has one primary, which uses each sequence number once.
 *
 * @param epoch the epoch in which the entry was written
 * @param sequence the entry's number, counted from 1 for each key
 */
public record Head(long epoch, long sequence) implements Comparable<Head> {
    /** The head of a state without any entry. */
    public static final Head NONE = new Head(0, 0);

    private static final Comparator<Head> ORDER =
            Comparator.comparingLong(Head::epoch).thenComparingLong(Head::sequence);

    /** Orders by epoch first, so a later primary's entry wins regardless of its sequence number. */
    @Override
    public int compareTo(Head other) {
        return ORDER.compare(this, other);
    }
}
