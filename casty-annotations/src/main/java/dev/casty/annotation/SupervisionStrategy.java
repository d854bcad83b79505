package dev.casty.annotation;

/**
 * The action that supervision takes when an actor fails.
 *
 * @since 0.1.0
 */
public enum SupervisionStrategy {
    /**
     * Replaces the actor with a new instance, which continues with the queued messages. The {@code send} or {@code ask}
     * that failed is not retried; deliveries and reminders are, as described in {@link Retry}.
     */
    RESTART,
    /** Stops the actor. The messages in its mailbox become dead letters. */
    STOP,
    /** Fails the parent with the same exception. An actor without a parent stops. */
    ESCALATE
}
