package dev.casty.cluster.ownership;

import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.shard.ShardPrimary;

/** A shard that this node owns, with its assignment and the primary that orders its writes. */
public final class OwnedShard {
    private final ShardPrimary primary;

    /** The contents of the shard's register. Confined to the loop, like the other mutable fields. */
    private ShardAssignment assignment;

    /** The register version that holds the assignment. */
    private long version;

    /** The start of the current wait for the shard to open. */
    private long waitingSince;

    private boolean timedOut;
    private boolean reassigning;

    OwnedShard(ShardPrimary primary, ShardAssignment assignment, long version, long now) {
        waitingSince = now;
        this.primary = primary;
        this.assignment = assignment;
        this.version = version;
    }

    public Shard shard() {
        return primary.shard();
    }

    public ShardPrimary primary() {
        return primary;
    }

    public ShardAssignment assignment() {
        return assignment;
    }

    public long version() {
        return version;
    }

    /** Adopts an assignment of the same epoch that was written to the register. The next one derives from it. */
    public void update(ShardAssignment written, long writtenVersion) {
        assignment = written;
        version = writtenVersion;
    }

    /** Records whether the next epoch of this owner is being written to the register. */
    public void setReassigning(boolean value) {
        reassigning = value;
    }

    /** Returns whether the shard is open, and will stay in its epoch. */
    boolean isSettled() {
        return primary.isOpen() && !reassigning;
    }

    /** Returns whether the shard is on its way to a new epoch, and has not got stuck. */
    public boolean isChanging() {
        return reassigning || (!primary.isOpen() && !timedOut);
    }

    /** Returns whether the current wait for the shard to open has timed out, and starts the next wait if so. */
    boolean expireWait(long now, long timeoutNanos) {
        if (primary.isOpen() || now - waitingSince <= timeoutNanos) {
            return false;
        }
        waitingSince = now;
        timedOut = true;
        return true;
    }

    /** Returns whether opening has timed out at least once. */
    boolean hasTimedOut() {
        return timedOut;
    }
}
