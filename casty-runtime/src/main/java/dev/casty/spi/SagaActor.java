package dev.casty.spi;

import dev.casty.ReplyTo;
import dev.casty.saga.StepInterceptor;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The actor that the processor generates for a {@code @Saga} class. Its handlers delegate to a {@link SagaRun}.
 *
 * @param <R> the type of its result
 * @since 0.1.0
 */
public interface SagaActor<R extends @Nullable Object> {
    /** Returns the stored position, or null before the start. */
    @Nullable
    SagaProgress sagaProgress();

    void sagaProgress(SagaProgress progress);

    /** Returns the stored, modifiable list of the callers that wait for the result. */
    List<ReplyTo<R>> sagaWaiters();

    /** Returns the steps in their order, bound to this instance and a context. */
    List<SagaStep> sagaSteps(GeneratedContext<?> context);

    /** Returns the message for the timeout of a step, or for the saga's deletion if the name is empty. */
    Object sagaTimeout(String step);

    /** Calls the {@code @End} method. */
    R sagaResult() throws Exception;

    @Nullable
    StepInterceptor sagaInterceptor();

    /** Returns whether a method takes a {@code StepId}, so that the number of a run has to outlive its deletion. */
    default boolean sagaUsesStepIds() {
        return true;
    }
}
