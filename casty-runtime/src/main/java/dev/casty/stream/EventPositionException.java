package dev.casty.stream;

/**
 * Ends an event stream that can't continue from its position without a gap. The reader has fallen behind the events
 * that the actor keeps, the position belongs to another actor or incarnation, or its event was lost with a restored
 * backup.
 *
 * <p>A retry from the same position fails again. Ask the actor for its state and {@code ctx.position()}, and follow
 * from there.
 *
 * @since 0.1.0
 */
public final class EventPositionException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** Creates an exception with this message. */
    public EventPositionException(String message) {
        super(message);
    }
}
