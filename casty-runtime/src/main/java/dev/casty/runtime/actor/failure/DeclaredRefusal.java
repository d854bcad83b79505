package dev.casty.runtime.actor.failure;

/**
 * Marks an exception as a refusal that its thrower has declared, so that it reaches the caller unwrapped, even through
 * an actor that doesn't declare it. Applications never see this wrapper.
 */
public final class DeclaredRefusal extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final RuntimeException exception;

    public DeclaredRefusal(RuntimeException exception) {
        super(exception.getMessage(), exception, false, false);
        this.exception = exception;
    }

    /** Returns the application's exception, whether or not it is marked. */
    public static Throwable unwrap(Throwable failure) {
        return failure instanceof DeclaredRefusal refusal ? refusal.exception : failure;
    }
}
