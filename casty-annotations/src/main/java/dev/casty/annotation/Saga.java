package dev.casty.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares a workflow whose steps run in source order, and are undone in reverse order if one of them fails.
 *
 * <pre>{@code
 * @Saga @Keyed("trip")
 * abstract class Trip {
 *     Plan plan;
 *     String car;
 *
 *     Trip(String id) {}
 *
 *     @Start void plan(Plan plan) { this.plan = plan; }
 *     @Step(undo = "cancelCar") void car(@Provided Agency agency, StepId id) { car = agency.book(id, plan); }
 *     @Await(timeout = "8h") void approved(Approve approval) {}
 *     @End String booking() { return car; }
 *
 *     void cancelCar(@Provided Agency agency, StepId id) { agency.cancel(id); }
 * }
 * }</pre>
 *
 * <p>The class must be {@link Keyed} and must not be final. The processor generates a durable actor that extends it,
 * {@code TripSaga}, with the usual {@code TripRef} and {@code TripContext}. The class may therefore have anything that
 * a {@link Durable} actor has, except behaviors. Its fields are its state, and nothing is replayed. A saga that has
 * ended is deleted after its {@link RequestRetention}. The same start message then runs it again, so the retention must
 * outlast the clients' retries.
 *
 * @since 0.1.0
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.TYPE)
public @interface Saga {
    /**
     * The exceptions with which the saga's methods refuse; see {@link Actor#refusals}. A step that throws one is rolled
     * back and fails without a retry.
     */
    Class<? extends Throwable>[] refusals() default {};

    /** Has no effect. Any value but 3 is a compile error. */
    int defaults() default 3;
}
