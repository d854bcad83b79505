package dev.casty.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a new component of a message that its receiver must not ignore during a rolling deployment. A node whose
 * release lacks the component rejects a message in which it is neither null nor a primitive false or zero. An ask then
 * fails as not processed, a plain send becomes a dead letter, and a delivery is retried until the receiver has been
 * upgraded.
 *
 * <p>The annotation is recorded with stored messages and events, so the same holds for those after a rollback, and an
 * actor whose state has such a value doesn't start. It may be removed once no earlier release can run.
 *
 * <p>On a parameter of an {@linkplain Actor#methods operation}, it has the same effect.
 *
 * <p>In Kotlin, a false or zero counts too if the constructor parameter has another default value.
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target({ElementType.FIELD, ElementType.RECORD_COMPONENT, ElementType.PARAMETER})
public @interface Required {}
