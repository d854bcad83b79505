package dev.casty.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * A method that handles one kind of message.
 *
 * <p>One parameter is the message: a class, a record or a sealed type. The generated context and a {@code ReplyTo<R>}
 * may stand beside it, in any order. The most specific handler gets a message; a handler of a supertype gets the
 * messages that no other handler takes.
 *
 * <p>The return value is the reply to an ask. A value replies at once. A {@code CompletionStage<R>} replies when it
 * completes, and the actor goes on meanwhile. {@code void} acknowledges that the message has been handled. A method
 * with a {@code ReplyTo<R>} parameter returns {@code void}, and replies whenever something is sent to that parameter,
 * from any thread.
 *
 * <p>The method may block and may throw anything. An exception goes to the asker and to supervision. A delivery
 * or a reminder whose handler fails is retried; see {@link Retry}.
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.METHOD)
public @interface On {}
