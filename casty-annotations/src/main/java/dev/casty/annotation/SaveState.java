package dev.casty.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method, {@code R save()}, whose result is persisted instead of the fields of a {@link Durable} actor.
 * {@code R} is any serializable type, usually a record. The actor must also have a matching {@link LoadState} method.
 *
 * <p>The method is called on the actor after every message, and the whole value is written whenever it differs from the
 * previous one. The method must therefore be fast, have no side effects, and depend only on the actor's state.
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.METHOD)
public @interface SaveState {}
