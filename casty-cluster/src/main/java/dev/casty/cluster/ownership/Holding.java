package dev.casty.cluster.ownership;

import dev.casty.cluster.replication.EpochOwner;

/**
 * A shard that this node owns, with its assignment and the primary that orders its writes. Mutable fields are confined
 * to the loop.
 */
final class Holding {
    final EpochOwner primary;
    /** The contents of the shard's register. The next assignment derives from it, so update it with the version. */
    Grant grant;
    /** The register version that holds the assignment. */
    long version;
    /** The start of the current wait for the shard to open. */
    long since;
    /** Whether opening has timed out, and the waiting callers have been notified. */
    boolean isLate;

    Holding(EpochOwner primary, Grant grant, long version, long now) {
        since = now;
        this.primary = primary;
        this.grant = grant;
        this.version = version;
    }
}
