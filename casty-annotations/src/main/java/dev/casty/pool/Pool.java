package dev.casty.pool;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Runs several instances of an {@link dev.casty.annotation.Actor} behind one queue. Each message is handled at most
 * once, by the next free instance in this process. Messages are handed out in order of arrival, and may finish in any
 * order.
 *
 * <pre>{@code
 * @Actor(methods = true) @Pool(name = "thumbnails", size = 8)
 * final class Thumbnails {
 *     @On Image resize(Image image) { ... }
 * }
 *
 * Image small = ThumbnailsPool.of(system).resize(image);
 * }</pre>
 *
 * <p>The generated class {@code ThumbnailsPool} sends and asks like a ref. It isn't one, so it can't be watched, stored
 * or delivered to. Workers start on demand, each with its own fields and supervision, and one that stops is replaced.
 *
 * <p>The class must have a constructor whose parameters are all {@link dev.casty.annotation.Provided}. It must not be
 * durable or keyed, or have a role, behaviors, deferred replies, {@code @Retry} or {@code @Limit}.
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.TYPE)
public @interface Pool {
    /**
     * The name in meters, and by which configuration overrides the size: up to 64 ASCII letters, digits, dots,
     * underscores and hyphens. It must be unique in the application.
     */
    String name();

    /** The maximum number of workers in each actor system; at least 1. */
    int size();

    /**
     * How many messages may wait for a worker; at least 0. A further send or ask fails with
     * {@code MailboxFullException}.
     */
    int queue() default 1_000;
}
