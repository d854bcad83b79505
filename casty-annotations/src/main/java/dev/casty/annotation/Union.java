package dev.casty.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares a typed ref that combines several actors and routes each message to the member that accepts it.
 *
 * <pre>{@code @Union({Logger.class, Metrics.class}) interface Observer {}}</pre>
 *
 * <p>This generates {@code ObserverRef}, which has the {@code send} and {@code ask} methods of all members and is
 * created with {@code ObserverRef.of(LoggerRef, MetricsRef)}. A member can itself be a union. It is a compile error for
 * two members to accept the same message.
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.TYPE)
public @interface Union {
    /** The members, which are {@link Actor} classes or other unions. There must be at least one. */
    Class<?>[] value();
}
