package dev.casty.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Configures exponential backoff between the restarts of an actor. The delay is reset once the actor has run for the
 * {@link Supervised#within} window without failing. Messages that arrive during the delay wait in the mailbox.
 *
 * <p>Durations use the same format as {@link Supervised#within}.
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target({})
public @interface Backoff {
    /** The delay before the first restart; zero disables backoff. */
    String initial();

    /** The maximum delay, including jitter; must be at least {@link #initial}. */
    String max();

    /** The factor by which the delay grows after each failure; must be at least 1. */
    double multiplier() default 2.0;

    /**
     * The fraction by which each delay varies randomly, from 0 (no jitter) to 1. For example, 0.2 turns a delay of 10 s
     * into one between 8 and 12 s.
     */
    double jitter() default 0.2;
}
