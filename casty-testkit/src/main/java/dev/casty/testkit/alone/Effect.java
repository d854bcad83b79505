package dev.casty.testkit.alone;

import dev.casty.Behavior;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A call that a handler made to its context or to an actor ref, as recorded by {@link Alone}.
 *
 * @since 0.1.0
 */
public sealed interface Effect {
    /**
     * The handler sent a message.
     *
     * @param to the receiver's path, such as {@code /bank}. The actor under test has the path {@code /self}
     */
    record Sent(String to, Object message) implements Effect {}

    /** The handler called {@code ask} or {@code askAsync} on the actor with the path {@code to}. */
    record Asked(String to, Object message) implements Effect {}

    /** The handler sent a message with reliable delivery, through {@code ctx.deliverTo} or {@code ctx.call}. */
    record Delivered(String to, Object message) implements Effect {}

    /** The handler set a one-shot timer with {@code ctx.schedule}, and the timer hasn't been canceled. */
    record Scheduled(Duration delay, Object message) implements Effect {}

    /** The handler set a periodic timer with {@code ctx.tick}, and the timer hasn't been canceled. */
    record Ticks(Duration interval, Object message) implements Effect {}

    /**
     * The handler set a reminder. Canceling the reminder leaves this effect in place, and adds a {@link Called}.
     *
     * @param after the delay until the reminder first fires, from the time on {@link Alone#clock} when it was set
     * @param interval the period of a repeating reminder, or zero if it fires once
     */
    record Reminds(String name, Duration after, Duration interval, Object message) implements Effect {}

    /** The handler replied through {@code ctx.reply} or a {@code ReplyTo}. Return values are not recorded. */
    record Replied(@Nullable Object reply) implements Effect {}

    /** The handler failed the ask through {@code ctx.refuse} or {@code ReplyTo.fail}. */
    record Refused(Throwable cause) implements Effect {}

    /** The handler spawned a child, whose path is {@code /self/} followed by its name. */
    record Spawned(String path) implements Effect {}

    /** The handler started watching an actor, in order to receive {@code message} when that actor stops. */
    record Watches(String path, Object message) implements Effect {}

    /** The handler switched to a behavior with {@code ctx.become} or {@code ctx.replace}. */
    record Became(Behavior behavior) implements Effect {}

    /**
     * The handler called a context method that has no effect type of its own.
     *
     * @param method the method's name, followed by its arguments if it has any, such as {@code stop}, {@code stash} or
     *     {@code cancelReminder(expiry)}
     */
    record Called(String method) implements Effect {}
}
