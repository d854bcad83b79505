package dev.casty.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Redacts a value wherever Casty displays actor state or messages: in the inspector, the dashboard, {@link Queryable}
 * state and the test kit's traces. Annotate a field of an actor, a record component, a parameter of an
 * {@linkplain Actor#methods operation}, or a class to redact all of its values.
 *
 * <pre>{@code
 * record Pay(String order, @Sensitive String cardNumber) {}
 * }</pre>
 *
 * <p>Redaction works by name, so it also hides any other field or component with the same name in that actor's state
 * and messages. Casty's log lines and exceptions name a message by its class and don't include its contents, but Casty
 * has no control over what the application's own {@code toString()} methods and exceptions reveal.
 *
 * <p>The value is still written to the journal and sent to other nodes. An erasure removes the annotated components,
 * and no others, from an actor's logged events and dead letters. The annotation is recorded with the data, so a release
 * that lacks the field or component erases it too. On a class or interface, it also applies to the subtypes.
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target({ElementType.TYPE, ElementType.FIELD, ElementType.RECORD_COMPONENT, ElementType.PARAMETER})
public @interface Sensitive {}
