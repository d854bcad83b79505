package dev.casty.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Sets the name prefix of the classes that are generated for an {@link Actor} or a {@link Union}. For example,
 * {@code @Prefix("CartLine")} produces {@code CartLineRef} and {@code CartLineContext}. See {@link Actor} for the
 * default.
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.TYPE)
public @interface Prefix {
    /** The prefix, which must be a valid simple class name. */
    String value();
}
