package dev.casty.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method of an actor or behavior as a message handler.
 *
 * <p>One parameter is the message, whose type is a class, a record or a sealed type. The method may also take the
 * generated context and a {@code ReplyTo<R>}, in any order. Each message goes to the most specific handler, so a
 * handler for a supertype receives the messages that have no handler of their own.
 *
 * <p>In an actor with {@link Actor#methods methods = true}, the method is an operation unless it names a message in
 * {@link #value}. It has no message parameter then, and all parameters but the context and a {@code ReplyTo} are its
 * arguments.
 *
 * <p>The method's signature determines how it replies to an ask:
 *
 * <ul>
 *   <li>A returned value is the reply.
 *   <li>A returned {@code CompletionStage<R>} replies when it completes. Meanwhile, the actor handles other messages.
 *   <li>A {@code void} method acknowledges the message when it returns.
 *   <li>A method with a {@code ReplyTo<R>} parameter must be {@code void}. It replies by sending to that parameter, at
 *       any time and from any thread.
 * </ul>
 *
 * <p>A handler may block, which delays only its own actor, and may throw any exception. An exception fails the ask and,
 * unless it is a {@linkplain Actor#refusals refusal}, is passed to {@linkplain Supervised supervision}. A delivery or a
 * reminder whose handler fails is retried; see {@link Retry}.
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.METHOD)
public @interface On {
    /**
     * The message that the method handles. Its parameter for the message is then optional, and must be of this class.
     * The element is allowed in every actor, and required for a message class in one with {@code methods = true}.
     */
    Class<?> value() default void.class;
}
