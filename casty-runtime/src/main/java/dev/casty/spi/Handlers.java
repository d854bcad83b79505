package dev.casty.spi;

import dev.casty.ReplyTo;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The dispatch table of one behavior, which maps a message's number in the {@link MessageSet} to its handler method.
 * Stateless.
 *
 * @param <T> the actor or behavior class that declares the handlers
 * @since 0.1.0
 */
public abstract class Handlers<T> {
    /** Constructor for generated subclasses. */
    protected Handlers() {}

    /** Returns the behavior's name for logs and error messages, such as {@code "Cart.CheckedOut"}. */
    public abstract String name();

    /** Returns the message's number, as in {@link MessageSet#indexOf}, or -1 if the actor doesn't accept it. */
    public abstract int numberOf(Object message);

    /**
     * Calls the handler for a message.
     *
     * @param receiver the actor or behavior instance
     * @param message the message's number
     * @param body the message itself
     * @return the reply, or an {@link Outcome} if the handler doesn't return one
     */
    public abstract @Nullable Object handle(T receiver, int message, Object body, GeneratedContext<?> context)
            throws Throwable;

    /**
     * Returns the signature of the handler for a message number, such as {@code "closed(CartMessage)"}, or an empty
     * string if there is none.
     */
    public abstract String handlerOf(int message);

    /** Returns the reply handle for the current message, for a handler with a {@code ReplyTo} parameter. */
    protected static <R extends @Nullable Object> ReplyTo<R> replyTo(GeneratedContext<?> context) {
        return context.cell().replyTo();
    }

    /** Replies to the current message when {@code stage} completes. */
    protected static Outcome whenDone(GeneratedContext<?> context, @Nullable CompletionStage<?> stage) {
        return context.cell().replyWhenDone(stage);
    }
}
