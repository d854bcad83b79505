package dev.casty.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a lifecycle hook that runs on the new instance after a restart, instead of {@link OnStart}. The method may take
 * the {@code Throwable} that caused the restart and the generated context, in any order. If it throws, the actor fails
 * again.
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.METHOD)
public @interface PostRestart {}
