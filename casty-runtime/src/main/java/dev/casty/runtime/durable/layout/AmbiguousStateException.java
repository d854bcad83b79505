package dev.casty.runtime.durable.layout;

import dev.casty.journal.JournalException;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** A read was refused, because it is unclear which stored state belongs to the actor. A retry fails the same way. */
public final class AmbiguousStateException extends JournalException {
    private static final long serialVersionUID = 1;

    AmbiguousStateException(String message) {
        super(message);
    }

    /** Returns the exception with which a future has failed if it is of this class, and otherwise null. */
    public static @Nullable AmbiguousStateException in(@Nullable Throwable failure) {
        var cause = failure instanceof CompletionException ? failure.getCause() : failure;
        return cause instanceof AmbiguousStateException ambiguous ? ambiguous : null;
    }
}
