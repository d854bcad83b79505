package dev.casty.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Takes a step out of a {@link Saga} without stranding the sagas that are running. A saga that reaches the step skips it, whereas one
 * that has begun it finishes it and can still undo it. Delete the method once no such saga is left.
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.METHOD)
public @interface Retired {}
