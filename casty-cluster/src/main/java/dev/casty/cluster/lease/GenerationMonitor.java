package dev.casty.cluster.lease;

import dev.casty.cluster.transport.Loop;
import dev.casty.journal.OpenSharedJournal;
import java.util.function.LongSupplier;

/**
 * Tracks the {@linkplain OpenSharedJournal#generation generation} of a shared journal, which changes when the journal
 * may have lost commits.
 *
 * <p>Leases and shard assignments are lost along with everything else, so the registers no longer show which node owned
 * a shard. A node that hasn't noticed the loss may answer from memory until its lease expires. Shards are therefore not
 * taken in a new generation before every lease of the previous one has expired. Runs on the loop.
 */
public final class GenerationMonitor {
    private final LongSupplier journal;
    private final Loop loop;
    private final long waitNanos;
    private long generation;
    private long knownSince;

    public GenerationMonitor(LongSupplier journal, Loop loop, long leaseNanos) {
        this.journal = journal;
        this.loop = loop;
        waitNanos = LeaseMonitor.expiryNanos(leaseNanos);
        generation = journal.getAsLong();
        knownSince = loop.nanoTime();
    }

    /** Returns a monitor for registers that never go back in time. */
    public static GenerationMonitor constant(Loop loop) {
        return new GenerationMonitor(() -> 0, loop, 0);
    }

    /** Adopts the journal's generation, and returns whether it has changed. */
    public boolean advance() {
        long newest = journal.getAsLong();
        if (newest == generation) {
            return false;
        }
        generation = newest;
        knownSince = loop.nanoTime();
        return true;
    }

    /** Returns the adopted generation, which is also the lowest epoch that a new owner may use. */
    public long generation() {
        return generation;
    }

    /** Returns whether the journal is still in the given generation. */
    boolean isCurrent(long other) {
        return other == journal.getAsLong();
    }

    /** Returns whether an owner from an earlier generation may still be serving a shard with this epoch. */
    public boolean mayHaveLostOwner(long epoch) {
        return epoch < generation && loop.nanoTime() - knownSince < waitNanos;
    }
}
