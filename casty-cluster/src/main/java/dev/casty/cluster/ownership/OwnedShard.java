package dev.casty.cluster.ownership;

import dev.casty.cluster.quorum.ShardPrimary;

/**
 * A shard that this node owns, with its assignment and the primary that orders its writes. Mutable fields are confined
 * to the loop.
 */
final class OwnedShard {
    final ShardPrimary primary;
    /** The contents of the shard's register. The next assignment derives from it, so update it with the version. */
    ShardAssignment assignment;
    /** The register version that holds the assignment. */
    long version;
    /** The start of the current wait for the shard to open. */
    long waitingSince;
    /** Whether opening has timed out, and the waiting callers have been notified. */
    boolean timedOut;
    /** Whether a change of replicas is being written to the register. */
    boolean reconfiguring;

    OwnedShard(ShardPrimary primary, ShardAssignment assignment, long version, long now) {
        waitingSince = now;
        this.primary = primary;
        this.assignment = assignment;
        this.version = version;
    }

    /** Returns whether the shard is on its way to a new epoch, and has not got stuck. */
    boolean isChanging() {
        return reconfiguring || !primary.isOpen() && !timedOut;
    }
}
