package dev.casty.runtime.actor.supervision;

/** The action that supervision takes for a failed actor: restart, stop or escalate. */
public sealed interface SupervisionDecision {
    /**
     * Restarts the actor.
     *
     * @param delayNanos the backoff before the new instance starts
     */
    record Restart(long delayNanos) implements SupervisionDecision {}

    /**
     * Stops the actor.
     *
     * @param reason the supervision rule that requires it
     */
    record Stop(String reason) implements SupervisionDecision {}

    /** Escalates the failure to the actor's parent. */
    record Escalate() implements SupervisionDecision {}
}
