package dev.casty.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a lifecycle hook that runs on the actor after its constructor and before its first message. The method may take
 * the generated context as a parameter. In a {@link Durable} actor it runs at every activation, after the state has
 * been recovered.
 *
 * <p>The hook also runs after a restart, unless the actor has a {@link PostRestart} hook. If it throws, the actor fails
 * and is {@linkplain Supervised supervised}.
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.METHOD)
public @interface OnStart {}
