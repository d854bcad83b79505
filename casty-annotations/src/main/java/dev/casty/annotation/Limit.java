package dev.casty.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Limits how often a handler runs, across all keys and nodes. It applies to the deliveries and calls that a non-durable
 * actor receives, and to the steps and undo methods of a {@link Saga}, but not to plain sends and asks.
 *
 * <pre>{@code
 * @On
 * @Limit(name = "mail", concurrent = 4, starts = 10, per = "10s")
 * void send(Mail mail) { ... }
 * }</pre>
 *
 * <p>Every attempt needs a permit, including a retry. Waiting for one is not a failure, but counts toward a call's
 * deadline and a step's timeout. Handlers that use the same name share the limit, and must declare the same values. The
 * values can be overridden by configuration; see {@code LimitOverride}.
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.METHOD)
public @interface Limit {
    /** Up to 64 ASCII letters, digits, dots, underscores and hyphens. */
    String name();

    /** How many attempts may be in progress at once; unlimited by default. An attempt ends with its reply. */
    int concurrent() default 0;

    /** How many attempts may start within any period of the length {@link #per}; unlimited by default. */
    int starts() default 0;

    /** The period for {@link #starts}. */
    String per() default "1s";
}
