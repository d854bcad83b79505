package dev.casty.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Acknowledges that the stored values of removed fields or record components are discarded. If the module has a
 * {@code casty.schema} file, such a removal is a compile error without this annotation, because it can't be
 * distinguished from a rename. The annotation has no effect at run time.
 *
 * <pre>{@code
 * @Dropped("note")
 * record Line(long quantity) {}
 * }</pre>
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.TYPE)
public @interface Dropped {
    /**
     * The stored names of the fields or components that the annotated actor, behavior or record no longer has. An actor
     * can also name a component of a record that it uses, such as {@code "Line.note"}, or the stable name of a removed
     * actor whose state it doesn't take over.
     */
    String[] value();
}
