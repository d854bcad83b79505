package dev.casty.saga;

/**
 * Fails a step without a retry. Thrown by the step itself, it rolls the attempt back, which must have had no external
 * effect. Thrown by an {@code @OnResult} or {@code @Await} method, it rolls nothing back.
 *
 * @since 0.1.0
 */
public final class StepRefusedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** Creates an exception whose message becomes part of the saga's status. */
    public StepRefusedException(String message) {
        super(message);
    }
}
