package dev.casty.saga;

/**
 * Thrown by a step that has had no effect and is not worth retrying. The saga then undoes its earlier steps.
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
