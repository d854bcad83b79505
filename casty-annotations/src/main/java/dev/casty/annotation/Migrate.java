package dev.casty.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a static method of a {@link Durable} actor that converts stored state from one {@linkplain StateVersion
 * version} to the next. The method takes a record whose components are the old fields to convert, and returns a record
 * whose components are the fields that replace them. All other fields keep their values. If the actor has a
 * {@link SaveState} method, the migration takes the old saved value and returns the new one instead.
 *
 * <pre>{@code
 * record V1(double total) {}
 * record V2(long total) {}
 *
 * @Migrate(from = 1)
 * static V2 toCents(V1 old) {
 *     return new V2(Math.round(old.total() * 100));
 * }
 * }</pre>
 *
 * <p>Migrations run in order during recovery, before {@link OnStart}. The result replaces the stored state atomically
 * before any reply or message is released. A migration may run again after a failure, so it must not have side effects.
 * If it throws, the actor doesn't start and the stored state is left unchanged.
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.METHOD)
public @interface Migrate {
    /** The version that the method reads. Its result has the version {@code from + 1}. */
    int from();

    /**
     * The messages, events and behaviors whose values mean the same after this migration as before. They are stored
     * too, in reminders, deliveries, calls and the event log, but are not migrated. The compiler therefore reports
     * those that have a value like one that the method converts, until they are listed here. That is an error even
     * in a build that updates {@code casty.schema}.
     *
     * <p>If a message needs a new meaning, such as cents instead of euros, add a new message class. Keep the old class,
     * convert its values in its handler, and list it here.
     */
    Class<?>[] sameMeaning() default {};
}
