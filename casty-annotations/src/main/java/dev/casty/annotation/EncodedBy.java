package dev.casty.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Registers custom codecs, for types that the annotation processor can't serialize or whose generated codec should be
 * replaced. A codec class implements {@code dev.casty.codec.Codec<T>} and has a no-argument constructor that is
 * accessible to generated code.
 *
 * <p>On the type {@code T} itself, the annotation applies wherever {@code T} is used. For a third-party type, put it
 * where the type is used: on a field, a record component or a parameter of an {@linkplain Actor#methods operation}
 * (where it also covers the {@code T} in {@code List<T>}), on the enclosing record or actor, or on the package in
 * {@code package-info.java}. The nearest annotation takes precedence.
 *
 * <pre>{@code record Price(@EncodedBy(MoneyCodec.class) Money net, String vat) {}}</pre>
 *
 * <p>A codec for an exception lets callers on other nodes receive that exception. Register it on the exception class,
 * the actor or the actor's package.
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target({ElementType.TYPE, ElementType.PACKAGE, ElementType.FIELD, ElementType.RECORD_COMPONENT, ElementType.PARAMETER})
public @interface EncodedBy {
    /** The codec classes, at most one for each type. */
    Class<?>[] value();
}
