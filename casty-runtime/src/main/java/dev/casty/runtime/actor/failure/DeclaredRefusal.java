package dev.casty.runtime.actor.failure;

import dev.casty.AskException;
import dev.casty.runtime.actor.host.AskFailure;
import dev.casty.runtime.actor.telemetry.Descriptions;
import java.util.Objects;

/**
 * Marks an exception as a refusal that its thrower has declared, so that it reaches the caller unwrapped, even through
 * an actor that doesn't declare it. Applications never see this wrapper.
 */
public final class DeclaredRefusal extends RuntimeException implements AskFailure {
    private static final long serialVersionUID = 1;

    private final RuntimeException exception;

    public DeclaredRefusal(RuntimeException exception) {
        super(null, exception, false, false);
        this.exception = exception;
    }

    public RuntimeException exception() {
        return exception;
    }

    /** Returns the application's exception, whether or not it is marked. */
    public static Throwable unwrap(Throwable failure) {
        return failure instanceof DeclaredRefusal refusal ? refusal.exception : failure;
    }

    /** Returns the exception that the caller of an ask gets for a failure. */
    public static RuntimeException forCaller(AskException failure) {
        var refusal = OutcomeCodec.decodeRefusal(failure);
        return refusal == null ? failure : refusal.exception;
    }

    @Override
    public AskException toException() {
        return OutcomeCodec.encodeRefusal(exception);
    }

    @Override
    public String getMessage() {
        return Objects.requireNonNullElseGet(exception.getMessage(), () -> Descriptions.name(exception));
    }

    @Override
    public String toString() {
        return Descriptions.describe(exception);
    }
}
