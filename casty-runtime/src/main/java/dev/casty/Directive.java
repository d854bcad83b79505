package dev.casty;

/**
 * A parent's decision on how to handle a child's failure, returned by its {@code @OnChildFailure} hook.
 *
 * @since 0.1.0
 */
public enum Directive {
    /** Restarts the child, subject to its own restart limit and backoff. */
    RESTART,
    /** Stops the child. */
    STOP,
    /** Fails the parent with the child's exception. */
    ESCALATE
}
