package dev.casty;

/**
 * A handle that cancels a timer, a subscription or a listener registration. Thread-safe.
 *
 * @since 0.1.0
 */
@FunctionalInterface
public interface Cancellable {
    /**
     * Cancels the timer, subscription or registration; further calls do nothing. If an actor cancels its own timer, the
     * timer's message is not handled even if it is already in the mailbox or the stash.
     */
    void cancel();
}
