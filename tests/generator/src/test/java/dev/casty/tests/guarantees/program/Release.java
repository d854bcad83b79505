package dev.casty.tests.guarantees.program;

/** A version of the actors. A program starts with the first, and deploys at most one of the others. */
public enum Release {
    FIRST,
    /** Can share a cluster with the first release, and can be rolled back. */
    COMPATIBLE,
    /** Also migrates the workers' states. After a rollback, they are unavailable until it is deployed again. */
    MIGRATING,
    /**
     * Is compiled without the schema check, and renames the worker but gives its messages no stable names. The first
     * release can't read them, so it is deployed to all nodes at once and never rolled back.
     */
    ONE_WAY
}
