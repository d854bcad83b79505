package dev.casty.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Discards the stored values of removed fields or record components. Without this annotation Casty keeps them, because
 * a removal can't be distinguished from a rollback, and a handler fails if its change would lose one. If the module has
 * a {@code casty.schema} file, such a removal is a compile error.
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
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface Dropped {
    /**
     * The stored names of the fields or components that the annotated actor, behavior or record no longer has, or of
     * the former parameters of an {@linkplain Actor#methods operation}. An actor can also name a component of a record
     * that it uses, such as {@code "Line.note"}, or the stable name of a removed actor whose state it doesn't take over.
     */
    String[] value();
}
