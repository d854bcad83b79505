package dev.casty.runtime.storage.journal;

/** The kind of journal that states are copied into, which determines their stored form. */
public enum TargetJournalKind {
    /** The journal of a standalone actor system. */
    SYSTEM,
    /** The private journal of one cluster node. */
    NODE,
    /** A journal that all nodes of a cluster share. */
    CLUSTER
}
