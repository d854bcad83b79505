package dev.casty.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Overrides the retry policy for the messages of an {@link On} handler.
 *
 * <pre>{@code
 * @On
 * @Retry(initialBackoff = "1s", timeLimit = "1h", abortOn = CardDeclined.class)
 * Receipt charge(Charge order, GatewayContext ctx) {
 *     return bank.charge(ctx.deliveryId().orElseThrow(), order); // the id is the idempotency key
 * }
 * }</pre>
 *
 * <p>The policy applies when the message arrives as a delivery ({@code deliverTo}), as the reply to a delivery, or from
 * a reminder. A plain {@code send} or {@code ask} is never retried.
 *
 * <p>Each attempt repeats the handler's external calls and asks. Give an external service an idempotency key, and
 * change durable actors with {@code ctx.deliverTo} or {@code ctx.call}. A plain ask that would change one fails the
 * attempt.
 *
 * <p>An attempt fails if the handler throws, if the {@code CompletionStage} that it returns fails, or if the current
 * behavior has no handler for the message. However, if a durable handler's stage fails after it was returned, the
 * change stays committed and is not retried. An unreachable receiver or a full mailbox only causes backoff and does not
 * use up an attempt. Backoff is exponential, with jitter. After the last attempt, the message is dead-lettered.
 * Attempts are counted in memory, so the count starts again after a process restart or a failover.
 *
 * <p>Every element that is omitted keeps its default:
 *
 * <table>
 * <caption>Default policies</caption>
 * <tr><th>Message</th><th>Attempts</th><th>Backoff</th></tr>
 * <tr><td>Delivery or reply to a durable actor</td><td>unlimited</td><td>200 ms to 25 s, doubling</td></tr>
 * <tr><td>Delivery to a non-durable actor</td><td>unlimited</td><td>200 ms to 25 s, doubling</td></tr>
 * <tr><td>Reminder</td><td>unlimited</td><td>30 s to 16 min, doubling</td></tr>
 * </table>
 *
 * <p>A policy belongs to an actor and a message type. It covers every message type that the annotated handler handles,
 * in all behaviors. Annotating one handler of a message is enough; if several are annotated, their values must be the
 * same. A method that overrides a handler inherits its {@code @Retry} unless it declares its own.
 *
 * <p>The values are stored with each delivery, call and one-shot reminder when it is committed, so a changed annotation
 * applies only to new ones. The running code decides which exceptions {@link #abortOn} covers, and how the ticks of a
 * repeating reminder are retried. Events and compensations use only the backoff, and are never given up. Calls ignore
 * the limits on attempts and time.
 *
 * <p>Durations are written as in {@link Supervised#within}.
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.METHOD)
public @interface Retry {
    /** The value of {@link #maxAttempts} that sets no limit on the number of attempts. */
    int UNLIMITED = Integer.MAX_VALUE;

    /**
     * The number of attempts, including the first: at least 1, or {@link #UNLIMITED}. If omitted, attempts are
     * unlimited when {@link #timeLimit} is set, and the default policy applies otherwise.
     */
    int maxAttempts() default 0;

    /** The delay before the second attempt; must be positive. */
    String initialBackoff() default "";

    /** The longest delay between two attempts; must be positive and at least {@link #initialBackoff}. */
    String maxBackoff() default "";

    /** The factor by which the delay grows after each attempt; at least 1. Use 1 for a constant delay. */
    double multiplier() default 2.0;

    /**
     * How long to keep retrying, measured from the first failure; must be positive. There is no time limit by default.
     * If {@link #maxAttempts} is also set, retries end at whichever limit is reached first.
     */
    String timeLimit() default "";

    /**
     * The exception types that are not worth retrying. If the thrown exception or any of its causes is an instance of
     * one of them, the message is dead-lettered immediately. The types must be accessible from the actor's package.
     */
    Class<? extends Throwable>[] abortOn() default {};
}
