package dev.casty.cluster.membership;

/**
 * The tuning parameters of the SWIM protocol.
 *
 * @param periodNanos the protocol period, in which a node probes one peer
 * @param pingTimeoutNanos the wait for a direct ack before probing indirectly; less than a period
 * @param fanout the number of members asked to probe indirectly
 * @param suspicionMultiplier the minimum suspicion timeout in periods, which is multiplied by the logarithm of the
 *     cluster size
 * @param forgetNanos how long a failed node is still contacted, and a departed one remembered
 */
public record SwimSettings(
        long periodNanos, long pingTimeoutNanos, int fanout, int suspicionMultiplier, long forgetNanos) {}
