package dev.casty.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the method of a {@link Durable} actor that receives the results of its calls to another actor.
 *
 * <p>The method is {@code void}. It takes the message of the call, a {@code Result<R>} where {@code R} is the
 * receiver's reply type ({@code Void} if there is none), and optionally the generated context. For each such method,
 * the context gets the methods {@code call(receiver, message, timeout)} and {@code call(receiver, message)}, which has
 * no deadline.
 *
 * <pre>{@code
 * @OnResult(Hotel.class)
 * void booked(Hotel.Book call, Result<Booking> result, TripContext ctx) { ... }
 * }</pre>
 *
 * <p>Every call has exactly one result, which is committed with this method's change. The method belongs to the actor's
 * class and applies in every behavior. If it throws, it is called again with the same result, with backoff and without
 * a limit.
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.METHOD)
public @interface OnResult {
    /** The actor class that receives the calls. */
    Class<?> value();
}
