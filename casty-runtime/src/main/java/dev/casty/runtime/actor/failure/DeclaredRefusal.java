package dev.casty.runtime.actor.failure;

import dev.casty.ActorFailedException;
import dev.casty.AskException;
import dev.casty.runtime.actor.host.AskFailure;
import dev.casty.runtime.actor.telemetry.Descriptions;
import java.util.Objects;

/**
 * Marks an exception as a refusal that its thrower has declared, so that it reaches the caller unwrapped, even through
 * an actor that doesn't declare it. Applications never see this wrapper.
 *
 * <p>Between nodes and between the attempts of a request, a refusal is an {@link ActorFailedException} whose message
 * has a prefix. A caller of an earlier release therefore gets it as the cause.
 */
public final class DeclaredRefusal extends RuntimeException implements AskFailure {
    private static final long serialVersionUID = 1;

    /** Other nodes recognize this text, so it must not change. */
    private static final String PREFIX = "the actor refused the message: ";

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

    /** Whether the cause of a failure is a declared refusal. */
    public static boolean isCauseOf(Throwable failure) {
        return failure instanceof ActorFailedException
                && failure.getCause() instanceof RuntimeException
                && String.valueOf(failure.getMessage()).startsWith(PREFIX);
    }

    /** Returns the exception that the caller of an ask gets for a failure. */
    public static RuntimeException forCaller(AskException failure) {
        return isCauseOf(failure) && failure.getCause() instanceof RuntimeException refusal ? refusal : failure;
    }

    /** Returns the message for a failure whose cause has been replaced, so that it is no refusal that can be thrown. */
    public static String withoutMark(String message) {
        return message.startsWith(PREFIX) ? "the actor refused with " + message.substring(PREFIX.length()) : message;
    }

    @Override
    public AskException toException() {
        return new ActorFailedException(PREFIX + Descriptions.describe(exception), exception);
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
