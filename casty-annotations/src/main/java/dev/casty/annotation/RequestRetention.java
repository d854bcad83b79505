package dev.casty.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Sets how long a {@link Durable} actor remembers the ids of {@code once(id)} requests, together with their replies. An
 * id is forgotten when a limit is reached, and a request that repeats it is then handled as a new one.
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.TYPE)
public @interface RequestRetention {
    /** How long an id is kept, such as {@code "72h"}. It must be longer than any client keeps retrying. */
    String time() default "24h";

    /**
     * How many ids each actor keeps; at least 1. Each takes memory and space in the actor's state. Leave it out with
     * PostgreSQL table version 4, which then keeps any number of ids in a table of their own.
     */
    int count() default 10_000;
}
