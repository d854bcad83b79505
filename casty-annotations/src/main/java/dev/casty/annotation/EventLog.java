package dev.casty.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Appends the events of an actor with {@link Emits} to the event log, in the same commit as its state. The log feeds
 * {@linkplain Projection projections} and the method {@code history()}, which the ref gets. It needs PostgreSQL or a
 * simulation. Once a process with this annotation has started, releases without it log the class's events too.
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.TYPE)
public @interface EventLog {
    /**
     * How long the log keeps the events: {@code "forever"}, or a duration such as {@code "90d"}. An expired event stays
     * until every projection of this class has processed it.
     */
    String retention() default "forever";
}
