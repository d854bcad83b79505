package dev.casty.cluster.shard;

import java.util.List;

/**
 * Identifies the stores that held the complete contents of a shard when an epoch was opened.
 *
 * <p>An epoch opens as soon as a quorum is up to date, so its other replicas may still hold stale copies, including
 * those of deleted actors whose tombstones are gone. The next owner therefore accepts a copy from before the epoch only
 * from a baseline store. This loses nothing: the baseline is a quorum, so every read quorum contains one of its stores.
 *
 * @param epoch the last epoch that was opened
 * @param stores a quorum of that epoch's replicas
 */
public record Baseline(long epoch, List<Long> stores) {
    /** Accepts every copy. Used for a new shard, and for a stored assignment that has no baseline. */
    public static final Baseline NONE = new Baseline(0, List.of());

    public Baseline {
        stores = List.copyOf(stores);
    }

    /**
     * Returns whether a store's copy may be taken as current. A copy that was written in the epoch itself always may,
     * because the epoch's owner keeps a tombstone until every replica has it.
     */
    public boolean accepts(long store, long writtenInEpoch) {
        return writtenInEpoch >= epoch || stores.contains(store);
    }
}
