package dev.casty.spi;

import dev.casty.ReplyTo;
import dev.casty.Result;
import dev.casty.saga.Resolve;
import dev.casty.saga.SagaStatus;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The handlers of a generated saga, for one message. Only the runtime implements this interface. A method returns null
 * instead of a status if it has refused the message.
 *
 * @param <R> the type of the saga's result
 * @since 0.1.0
 */
public interface SagaRun<R extends @Nullable Object> {
    /** Lets a saga take the refusals of its steps, which would otherwise refuse the current message. */
    @FunctionalInterface
    interface Refusals {
        /** Passes refusals to the receiver from now on. Null ends that. */
        void divertTo(@Nullable Consumer<Throwable> receiver);
    }

    static <R extends @Nullable Object> SagaRun<R> of(SagaActor<R> saga, GeneratedContext<?> context) {
        return context.cell().sagaRun(saga, context, receiver -> context.onRefusal = receiver);
    }

    /** Handles the start message. */
    @Nullable
    SagaStatus start(Object message, SagaStep.Action action) throws Exception;

    /** Handles the message of an {@code @Await} step. */
    @Nullable
    SagaStatus offer(String step, Object message) throws Exception;

    /** Handles {@link dev.casty.saga.GetStatus}. */
    @Nullable
    SagaStatus status();

    /** Handles {@link dev.casty.saga.GetResult}. */
    void result(ReplyTo<R> waiter) throws Exception;

    /** Handles {@link dev.casty.saga.Cancel} and {@link dev.casty.saga.Abort}. */
    @Nullable
    SagaStatus cancel(String reason, boolean givesUpStep) throws Exception;

    /** Handles {@link dev.casty.saga.Resume}. */
    @Nullable
    SagaStatus resume() throws Exception;

    /** Handles {@link Resolve}. */
    @Nullable
    SagaStatus resolve(Resolve decision) throws Exception;

    /** Makes an attempt of a step, unless the saga has left it. */
    void run(String step, Object trigger) throws Exception;

    /** Makes an attempt of an undo method, unless the saga has left it. */
    void undo(String step, Object trigger) throws Exception;

    /** Ends a step that has timed out, or deletes the saga if the name is empty. */
    void timeout(String step) throws Exception;

    /** Handles the result of a call, which includes calling its {@code @OnResult} method. */
    void answered(Result<?> result) throws Exception;
}
