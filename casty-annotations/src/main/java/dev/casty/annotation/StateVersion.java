package dev.casty.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The version of a {@link Durable} actor's stored state, which is 1 without this annotation. Increase it when you add a
 * {@link Migrate} method; compatible changes don't need a new version. An actor refuses to start from a state with a
 * higher version than its own.
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.TYPE)
public @interface StateVersion {
    /** The version, at least 1. */
    int value();
}
