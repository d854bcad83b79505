package dev.casty.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a step of a {@link Saga}. The method may take a {@code StepId}, the saga's context and {@link Provided}
 * parameters.
 *
 * <p>A step starts once its predecessor is committed. It runs at least once, so give an external service the
 * {@code StepId} as its idempotency key. Its changes are committed once. If it throws, it is retried with the backoff
 * of its {@link Retry}. If it throws a {@code StepRefusedException}, a {@linkplain Saga#refusals refusal} or an
 * exception in {@link Retry#abortOn}, the attempt is rolled back and the saga is undone, unless it may be past its
 * {@link #pointOfNoReturn}. This step is undone too if an earlier attempt may have had an external effect.
 *
 * <p>A step that makes calls with {@code ctx.call} ends when all of them have a result, and fails unless all are done.
 * It is itself undone unless all were refused or withdrawn, and have certainly had no effect.
 *
 * <p>Declarations decide how a step is undone, and its body doesn't. A step must have an {@link #undo} method unless
 * it is a {@link #pointOfNoReturn}, certainly follows one, or is followed only by optional steps. A {@code StepId}
 * parameter declares an external request, which outlasts the refusal of the step's calls unless the step has
 * {@link #trustRefusal}. So does a {@link Provided} service at a declared point of no return.
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.METHOD)
public @interface Step {
    /**
     * The name of the method that undoes this step. It may take the same parameters, and is retried until it succeeds.
     * Harmless steps can share an empty method.
     */
    String undo() default "";

    /** The name of a boolean method without parameters. The saga skips this step if the method returns false. */
    String when() default "";

    /**
     * How long the step is retried, such as {@code "10m"}; without a limit by default. The step then fails, and its
     * calls are withdrawn. Its undo method must cope with external work that never took effect. A running attempt is
     * not interrupted.
     */
    String timeout() default "";

    /** Whether the saga continues if this step fails, after undoing whatever the step may have done. */
    boolean optional() default false;

    /**
     * Whether this step can't be undone. Once it may have taken effect, the saga only goes forward: it can't be
     * canceled, and a failure waits for an operator. A step that has no undo method and is not optional is such a point
     * without this declaration.
     */
    boolean pointOfNoReturn() default false;

    /**
     * Whether a refusal of this step proves that no attempt has taken effect, as when a service declines its
     * {@code StepId} and would have repeated an earlier success. Otherwise, an attempt that failed or was cut off
     * before the refusal may have taken effect. It also declares that a refusing receiver leaves no {@code once} ask to reverse.
     */
    boolean trustRefusal() default false;
}
