package dev.casty.cluster;

/**
 * The consistency level of a replicated actor: how many replicas must have a change before the reply is sent.
 *
 * @see ClusterScope#consistency(Consistency)
 * @since 0.1.0
 */
public enum Consistency {
    /**
     * Only the node that runs the actor. Both sides of a network partition stay available, each with its own instance
     * of the actor. When the partition heals, the two versions are merged if the actor is {@link Mergeable}; otherwise
     * the last writer wins.
     */
    ONE,
    /**
     * A majority of the replicas. An acknowledged change survives the loss of any minority of them. On the minority
     * side of a network partition, asks fail with {@link QuorumUnavailableException}.
     */
    QUORUM,
    /** All replicas. While any replica is unavailable, changes fail until it returns or is replaced. */
    ALL
}
