package dev.casty.cluster.ownership;

/**
 * The lease duration and timeouts of shard ownership.
 *
 * @param leaseNanos how long a node owns its shards without a renewal; other nodes wait at least this long to take over
 * @param writeTimeoutNanos how long a write may wait for other nodes, and a shard for its storage
 * @param replaceAfterNanos how long a node may be unreachable before it is removed from the roster
 * @param drainTimeoutNanos how long actors may take to finish their work before they move to another node
 */
public record OwnershipSettings(
        long leaseNanos, long writeTimeoutNanos, long replaceAfterNanos, long drainTimeoutNanos) {
    /** Returns a time that is sufficient for another node to take over this node's shards. */
    public long takeoverNanos() {
        return writeTimeoutNanos + 2 * leaseNanos;
    }
}
