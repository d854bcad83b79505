package dev.casty.cluster.transport;

/**
 * The bootstrap id and journal kind that a node presents in handshakes, to keep incompatible clusters apart.
 *
 * <p>The bootstrap id is stored in the founders' journals, and is 0 until the cluster is bootstrapped. Two clusters
 * with the same cluster id that were bootstrapped separately have made independent decisions, so their nodes must not
 * connect. Thread-safe.
 */
public final class ClusterIdentity {
    private volatile long bootstrapId;
    private volatile JournalKind journalKind = JournalKind.UNKNOWN;

    public void setBootstrapId(long id) {
        bootstrapId = id;
    }

    /** Declares where this node keeps its durable actors. Call it before the transport starts. */
    public void setJournalKind(JournalKind kind) {
        journalKind = kind;
    }

    public JournalKind journalKind() {
        return journalKind;
    }

    public long bootstrapId() {
        return bootstrapId;
    }

    /** Returns whether a node with the given bootstrap id may belong to the same cluster. */
    public boolean isCompatibleWith(long other) {
        long mine = bootstrapId;
        return mine == 0 || other == 0 || mine == other;
    }

    public boolean isCompatibleWith(ClusterIdentity other) {
        return isCompatibleWith(other.bootstrapId);
    }
}
