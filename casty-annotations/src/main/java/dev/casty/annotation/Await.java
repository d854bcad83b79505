package dev.casty.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a step of a {@link Saga} that waits for the message which the method takes. A message that arrives early is
 * stored until then, and one that arrives late is refused. If the method refuses the message, the saga keeps waiting.
 * If it throws a {@code StepRefusedException}, its changes are committed and the saga is undone.
 *
 * <p>If the method throws anything else, a delivered message is retried without a limit, unless the method's
 * {@link Retry} sets one.
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.METHOD)
public @interface Await {
    /** How long to wait before the step fails, such as {@code "8h"}; without a limit by default. */
    String timeout() default "";

    /** The name of a boolean method without parameters. The saga skips this step if the method returns false. */
    String when() default "";

    /** Whether the saga continues after the timeout. */
    boolean optional() default false;
}
