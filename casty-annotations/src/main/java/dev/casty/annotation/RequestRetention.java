package dev.casty.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Sets how long a {@link Durable} actor remembers the ids of {@code once(id)} requests, together with their replies. A
 * request that repeats a forgotten id is handled as a new one.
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
     * Makes each actor keep only this many ids, at least 1, and forget older ones before their time, so that a retry
     * may be handled twice. Writing the default value has that effect too.
     *
     * <p>Without it, PostgreSQL keeps any number of ids. On other storage, an actor that reaches its limit rejects new
     * ids.
     */
    int count() default 10_000;
}
