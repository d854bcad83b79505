package dev.casty.query;

/**
 * Thrown if a query might miss actors or use outdated values, because the view is still being backfilled, or because a
 * running process writes another version of it, or none. Retry later.
 *
 * @since 0.1.0
 */
public final class ViewNotReadyException extends IllegalStateException {
    private static final long serialVersionUID = 1;

    /** Creates an exception that says what the view is waiting for. */
    public ViewNotReadyException(String message) {
        super(message);
    }
}
