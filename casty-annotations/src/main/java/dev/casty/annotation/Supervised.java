package dev.casty.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Configures how an actor is supervised. An actor fails when its constructor, a handler, or a hook other than
 * {@link OnStop} or {@link PreRestart} throws. Without this annotation, it is restarted immediately, up to 3 times
 * within 60 s. A {@code Supervision} in the actor's spec replaces the whole annotation.
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.TYPE)
public @interface Supervised {
    /** The action to take when this actor fails. */
    SupervisionStrategy strategy() default SupervisionStrategy.RESTART;

    /**
     * The maximum number of restarts {@link #within} the window; must not be negative. A failure beyond the limit stops
     * the actor. A value above 1,000 means no limit. Restarts caused by a failed delivery, reply, reminder or
     * {@code once} request don't count.
     */
    int maxRestarts() default 3;

    /**
     * The sliding window in which restarts are counted; must be positive. A duration is a number followed by
     * {@code ms}, {@code s}, {@code m}, {@code h} or {@code d}, such as {@code "500ms"} or {@code "60s"}. Units can be
     * combined, largest first, as in {@code "1m30s"}. An invalid duration is a compile error.
     */
    String within() default "60s";

    /**
     * The delay before each restart. There is none by default. A durable actor skips it after a failed delivery,
     * reply or reminder.
     */
    Backoff backoff() default @Backoff(initial = "0ms", max = "0ms");

    /** Which of this actor's children are restarted when one of them restarts after a failure. */
    MultiChildStrategy children() default MultiChildStrategy.ONE_FOR_ONE;
}
