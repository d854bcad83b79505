package dev.casty.cluster.replicated.quorum;

import dev.casty.cluster.shard.Shard;
import dev.casty.journal.Entry;
import java.util.LinkedHashSet;
import java.util.SequencedSet;

/**
 * The flow control that all primaries of a node share. It bounds the memory that replication takes here and on each
 * backup, however many shards move and however slow a backup is. Runs on the loop.
 */
public final class ReplicaTraffic {
    /** The bytes charged for a message in addition to its payload. */
    static final int OVERHEAD_BYTES = 100;

    private static final int TRANSFER_BYTES = 4 * 1024 * 1024;
    private static final int WRITE_BYTES = 8 * 1024 * 1024;
    private static final int INITIAL_ESTIMATE_BYTES = 1024 * 1024;
    private static final int MIN_ESTIMATE_BYTES = 16 * 1024;
    /** Each smaller state lowers the estimate by this fraction. */
    private static final int ESTIMATE_DECAY = 16;

    /** The states that are being read for a backup, or that it has not acknowledged. */
    final ByteWindows transfers;
    /** The new writes that a backup has not acknowledged. */
    final ByteWindows writes;
    /** The states that were requested from a previous replica, and are not durable here yet. */
    final ByteWindows fetches;

    final LargeEntries large;

    /** The stores whose last fetch has stalled, oldest first. */
    private final SequencedSet<Long> stalled = new LinkedHashSet<>();

    private long estimate = INITIAL_ESTIMATE_BYTES;

    public ReplicaTraffic(LargeEntries large) {
        this(TRANSFER_BYTES, WRITE_BYTES, large);
    }

    ReplicaTraffic(int transferBytes, int writeBytes, LargeEntries large) {
        this.large = large;
        transfers = new ByteWindows(transferBytes);
        writes = new ByteWindows(writeBytes);
        fetches = new ByteWindows(transferBytes);
    }

    /** One snapshot doesn't fill the window, or the slower backup would get the whole state again after each. */
    static long chargeFor(Entry write) {
        return Math.min(write.payload().length + OVERHEAD_BYTES, WRITE_BYTES / 2);
    }

    /** Returns the bytes to reserve for a fetch. A replica doesn't report sizes, so this follows the recent maximum. */
    long estimatedFetchBytes() {
        return estimate;
    }

    /** Returns whether other sources are preferable. Each shard finding that out for itself would fill the window. */
    boolean isStalled(long source) {
        return stalled.contains(source);
    }

    void onStalled(long source) {
        stalled.addLast(source);
        if (stalled.size() > Shard.MAX_REPLICAS) {
            stalled.removeFirst();
        }
    }

    void onFetched(long source, long bytes) {
        stalled.remove(source);
        estimate = Math.max(Math.max(bytes, MIN_ESTIMATE_BYTES), estimate - estimate / ESTIMATE_DECAY);
    }
}
