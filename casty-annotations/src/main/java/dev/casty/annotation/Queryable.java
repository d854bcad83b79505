package dev.casty.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Makes the state of a {@link Durable} actor available to SQL queries across all actors. Annotate the class to expose
 * its whole state, or annotate individual fields to expose only those.
 *
 * <pre>{@code
 * @Actor
 * @Durable
 * @Queryable
 * final class Cart {
 *     Map<String, Integer> items = new HashMap<>();
 *     boolean paid;
 * }
 * }</pre>
 *
 * <p>A database journal then also stores this state as JSON, in the same transaction as each change. The JSON document
 * is rewritten in full every time, so annotate individual fields if the state is large. File and in-memory journals
 * ignore the annotation.
 *
 * <p>{@link Sensitive} values are omitted, as are fields that are not persisted, such as those that hold constructor
 * arguments.
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target({ElementType.TYPE, ElementType.FIELD})
public @interface Queryable {}
