package dev.casty.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a step of a {@link Saga} that waits for the {@code Duration}, or until the {@code Instant}, that the method
 * returns.
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.METHOD)
public @interface Sleep {
    /** The name of a boolean method without parameters. The saga skips this step if the method returns false. */
    String when() default "";
}
