package dev.casty.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a hook with which a parent decides how to handle each failure of a child. The method may take the child's
 * {@code ActorRef}, the {@code Throwable} and the generated context, in any order, and must return a {@code Directive}.
 * If it returns null, the child's own strategy applies.
 *
 * <p>The child's restart limit and backoff still apply to a restart. If the hook throws, the parent fails.
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.METHOD)
public @interface OnChildFailure {}
