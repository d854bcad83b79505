package dev.casty.annotation;

/**
 * Determines which of an actor's children are restarted when one of them restarts after a failure.
 *
 * @since 0.1.0
 */
public enum MultiChildStrategy {
    /** Restarts only the failed child. */
    ONE_FOR_ONE,
    /** Restarts all children. */
    ONE_FOR_ALL,
    /** Restarts the failed child and the siblings that were spawned after it. */
    REST_FOR_ONE
}
