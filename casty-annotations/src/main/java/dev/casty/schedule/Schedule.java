package dev.casty.schedule;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Calls a handler at the times of a cron expression. Each time causes at most one call in the whole cluster, and only
 * after the previous call has its result.
 *
 * <pre>{@code
 * @Actor(methods = true) @Keyed("billing")
 * final class Billing {
 *     @On @Schedule(name = "invoices", cron = "30 2 * * MON-FRI", zone = "Europe/Berlin")
 *     void run(Instant time) { ... }
 * }
 * }</pre>
 *
 * <p>The class must be {@link dev.casty.annotation.Keyed} without key parts. The handler's message must be a record, or
 * an operation, with no component or with one {@link java.time.Instant}, which gets the scheduled time.
 *
 * <p>A run that fails is retried until it succeeds or refuses, so its asks may only read. A durable handler commits
 * each run once, whereas a non-durable one may run again after a crash. The schedule's progress is stored, so a system
 * that has no journal fails to start.
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.METHOD)
public @interface Schedule {
    /**
     * The name under which the progress is stored, and by which configuration overrides the times: up to 64 ASCII
     * letters, digits, dots, underscores and hyphens. It must be unique in the application.
     */
    String name();

    /** The expression, with five fields; see {@link Cron}. */
    String cron();

    /** The time zone of the expression, such as {@code "Europe/Berlin"} or {@code "UTC"}. */
    String zone();

    /**
     * Whether every time that was missed during downtime or a long run gets its call, in order. By default, only the
     * latest does.
     */
    boolean catchUp() default false;
}
