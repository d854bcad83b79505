package dev.casty.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Takes a step out of a {@link Saga} without stranding the sagas that are running. A saga that reaches the step skips
 * it, whereas one that has begun it finishes it and can still undo it. Delete the method once all sagas that started
 * before its retirement have ended.
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.METHOD)
public @interface Retired {
    /** The value of {@link #replacedBy} for a step whose work no other step takes over. */
    String NOTHING = "-";

    /**
     * The name of the step that takes over this step's work, or {@link #NOTHING}. Each saga runs exactly one of the
     * two: it skips the replacement if it has run this step, and still runs this step if it was already past the
     * replacement. The schema check requires a value as soon as the saga gets a new step.
     */
    String replacedBy() default "";
}
