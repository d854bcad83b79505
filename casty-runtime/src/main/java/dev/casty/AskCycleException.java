package dev.casty;

/**
 * Thrown when an ask is part of a deadlock: a cycle of actors that wait for each other's replies, mailbox space,
 * supervision decisions or stops.
 *
 * <p>Don't retry, because the ask would fail in the same way. Break the cycle by having one of the actors use
 * {@code send}, or {@code askAsync} with {@link ActorContext#pipeToSelf}. If the cycle was found only after the
 * message had been sent, the receiver may still handle it.
 *
 * @since 0.1.0
 */
public final class AskCycleException extends AskException {
    private static final long serialVersionUID = 1;

    /** Negated, so that an exception that was serialized without this field gives the safe answer. */
    private final boolean unprocessed;

    /** Creates an exception with this message. */
    public AskCycleException(String message) {
        this(message, true);
    }

    /**
     * Creates an exception with the given result for {@link #mayHaveBeenProcessed}, which is otherwise {@code true}.
     */
    public AskCycleException(String message, boolean mayHaveBeenProcessed) {
        super(message, null);
        unprocessed = !mayHaveBeenProcessed;
    }

    /** Returns {@code false} if the cycle was found before the message was sent. */
    @Override
    public boolean mayHaveBeenProcessed() {
        return !unprocessed;
    }
}
