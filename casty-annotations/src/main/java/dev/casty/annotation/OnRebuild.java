package dev.casty.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the method of a {@link Projection} that empties its tables. It runs in the transaction that moves the
 * projection back to the beginning of the log, and optionally takes that transaction's {@code java.sql.Connection}. A
 * projection without such a method can't be rebuilt.
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.METHOD)
public @interface OnRebuild {}
