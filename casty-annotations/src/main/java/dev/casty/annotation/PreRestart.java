package dev.casty.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a lifecycle hook that runs on the old instance before a restart, instead of {@link OnStop}. The actor's
 * children have already stopped. It also runs if another process has changed the actor's state during a handover, and
 * the fields are then outdated.
 *
 * <p>The method may take the {@code Throwable} that caused the restart, the failed message as an {@code Object}, and
 * the generated context, in any order. The message is null if the restart was not caused by a message, for example if a
 * hook or a sibling failed. If the hook throws, the exception is reported as a {@code SystemEvent.HookFailed} and the
 * restart continues.
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.METHOD)
public @interface PreRestart {}
