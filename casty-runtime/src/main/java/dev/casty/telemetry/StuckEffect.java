package dev.casty.telemetry;

import java.time.Duration;

/**
 * A delivery, reply or reminder that has been failing or unanswered for at least a minute. Casty keeps retrying it, and
 * later deliveries from the same sender to the same receiver wait for it.
 *
 * @param sender the path of the durable actor whose state contains the effect
 * @param receiver the path of the actor that has to handle it; the sender's own for a reply or a reminder
 * @param message the class of the message, without its package
 * @param attempts the number of unsuccessful attempts in this process; 0 if the first attempt is still unanswered
 * @param age the time since the first of them
 * @param lastCause why the last attempt failed
 * @since 0.1.0
 */
public record StuckEffect(
        String sender, String receiver, String message, int attempts, Duration age, String lastCause) {
    @Override
    public String toString() {
        return message + (sender.equals(receiver) ? " for " : " from " + sender + " to ") + receiver
                + " has been stuck for " + age.toSeconds() + " s"
                + (attempts == 0 ? ": " : ", after " + attempts + " failed attempts. Last cause: ") + lastCause;
    }
}
