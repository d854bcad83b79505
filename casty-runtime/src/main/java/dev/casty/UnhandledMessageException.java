package dev.casty;

/**
 * Thrown when an ask fails because the actor's current behavior has no handler for the message. A retry succeeds only
 * after the actor has changed its behavior. A handler of an earlier behavior may have run and stashed the message; see
 * {@link #mayHaveBeenProcessed}.
 *
 * @since 0.1.0
 */
public final class UnhandledMessageException extends AskException {
    private static final long serialVersionUID = 1;

    /** Negated, so that an exception that was serialized without this field gives the safe answer. */
    private final boolean unprocessed;

    /** Creates an exception with this message. */
    public UnhandledMessageException(String message) {
        this(message, true);
    }

    /**
     * Creates an exception with the given result for {@link #mayHaveBeenProcessed}, which is otherwise {@code true}.
     */
    public UnhandledMessageException(String message, boolean mayHaveBeenProcessed) {
        super(message, null);
        unprocessed = !mayHaveBeenProcessed;
    }

    /** Returns {@code false} unless a handler of an earlier behavior had stashed the message. */
    @Override
    public boolean mayHaveBeenProcessed() {
        return !unprocessed;
    }
}
