package dev.casty.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares that the constructor of a record or behavior accepts null or zero for components that older data lacks. If
 * the module has a {@code casty.schema} file, adding a component to a type with an explicit constructor is a compile
 * error without this annotation, because a constructor that throws would keep the actor from starting. On the record
 * that a {@link Migrate} method takes, it confirms that the method handles a state without those fields, which
 * {@code checkMigration} otherwise reports.
 *
 * <pre>{@code
 * @Defaulted("tags")
 * record Line(long quantity, List<String> tags) {
 *     Line {
 *         tags = tags == null ? List.of() : List.copyOf(tags);
 *     }
 * }
 * }</pre>
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.TYPE)
public @interface Defaulted {
    /**
     * The stored names of the new components. An actor can also name a component of a record that it uses, such as
     * {@code "Line.tags"}.
     */
    String[] value();
}
