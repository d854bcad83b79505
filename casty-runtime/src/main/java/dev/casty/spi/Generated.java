package dev.casty.spi;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a generated class. Casty doesn't use {@code javax.annotation.processing.Generated}, because the application's
 * module would then have to require {@code java.compiler}. Coverage tools and linters recognize this annotation by its
 * simple name.
 *
 * @since 0.1.0
 */
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.TYPE)
public @interface Generated {
    /** The name of the generator. */
    String value();
}
