package dev.casty.spi;

/**
 * The result of {@link Handlers#handle} when no handler returned a reply directly.
 *
 * @since 0.1.0
 */
public enum Outcome {
    /** A {@code void} handler has returned, which acknowledges the message. */
    ACKNOWLEDGED,
    /** The reply will be sent later, through a {@code ReplyTo} or a {@code CompletionStage}. */
    LATER,
    /**
     * A {@code void} handler has returned from a message that has a reply type. The ask fails unless the handler has
     * called {@code ctx.reply}.
     */
    SILENT,
    /** The behavior has no handler for the message. */
    UNHANDLED
}
