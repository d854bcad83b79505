package dev.casty.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a lifecycle hook that runs on the actor when it stops or is passivated, after its children have stopped. The
 * method may take the generated context as a parameter.
 *
 * <p>The hook also runs before a restart, unless the actor has a {@link PreRestart} hook. It does not run if the
 * process is killed, or if another process has changed the actor's state during a handover. If it throws, the exception
 * is reported as a {@code SystemEvent.HookFailed} and the actor still stops.
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.METHOD)
public @interface OnStop {}
