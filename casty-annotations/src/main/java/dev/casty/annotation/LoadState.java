package dev.casty.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method, {@code void load(R)}, that restores a {@link Durable} actor from the value last returned by its
 * {@link SaveState} method. It is called on the actor during recovery and after a restart, between the constructor and
 * {@link OnStart}. It is not called for a new actor, which has no stored state, or if the saved value is null.
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.METHOD)
public @interface LoadState {}
