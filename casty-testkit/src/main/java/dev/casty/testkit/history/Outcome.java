package dev.casty.testkit.history;

import dev.casty.MailboxFullException;
import dev.casty.UnhandledMessageException;
import dev.casty.cluster.NotSentException;
import dev.casty.cluster.OwnerUnavailableException;
import dev.casty.cluster.UnknownTypeException;
import java.util.concurrent.CompletionException;

/**
 * The outcome of an operation, as its client observed it.
 *
 * @param <O> the reply type
 * @since 0.1.0
 */
public sealed interface Outcome<O> {
    /** The client received a reply, so the operation took effect at some point between its start and its end. */
    record Returned<O>(O value) implements Outcome<O> {}

    /** The operation was rejected, and definitely didn't take effect. */
    record Refused<O>() implements Outcome<O> {}

    /** The client received no reply. The operation may have taken effect, may do so later, or may never do so. */
    record Unknown<O>() implements Outcome<O> {}

    /**
     * Returns the outcome of a failed ask. It is {@link Refused} for the exceptions that guarantee that the message
     * wasn't handled: {@link NotSentException}, {@link OwnerUnavailableException}, {@link UnknownTypeException},
     * {@link MailboxFullException} and {@link UnhandledMessageException}. For any other exception it is
     * {@link Unknown}. A {@link CompletionException} is unwrapped first.
     */
    static <O> Outcome<O> of(Throwable failure) {
        return switch (failure) {
            case CompletionException e when e.getCause() != null -> of(e.getCause());
            case NotSentException _ -> new Refused<>();
            case OwnerUnavailableException _ -> new Refused<>();
            case UnknownTypeException _ -> new Refused<>();
            case MailboxFullException _ -> new Refused<>();
            case UnhandledMessageException _ -> new Refused<>();
            default -> new Unknown<>();
        };
    }
}
