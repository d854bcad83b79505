package dev.casty;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when an ask fails because the actor has stopped or does not exist. The cause is the failure that stopped the
 * actor, if there was one. The message was not handled to completion, but a handler may have run and stashed it; see
 * {@link #mayHaveBeenProcessed}.
 *
 * <p>A retry succeeds only after the name has been spawned again. Use the new actor's ref for it, unless the old ref
 * {@linkplain ActorRef refers to the name}, as a clustered ref does.
 *
 * @since 0.1.0
 */
public final class ActorStoppedException extends AskException {
    private static final long serialVersionUID = 1;

    /** Negated, so that an exception that was serialized without this field gives the safe answer. */
    private final boolean unprocessed;

    /** Creates an exception whose cause is the actor's last failure, if any. */
    public ActorStoppedException(String message, @Nullable Throwable lastFailure) {
        this(message, lastFailure, true);
    }

    /**
     * Creates an exception with the given result for {@link #mayHaveBeenProcessed}, which is otherwise {@code true}.
     */
    public ActorStoppedException(String message, @Nullable Throwable lastFailure, boolean mayHaveBeenProcessed) {
        super(message, lastFailure);
        unprocessed = !mayHaveBeenProcessed;
    }

    /**
     * Returns {@code false} if the actor stopped before the message reached a handler. Returns {@code true} if a
     * handler had stashed the message, or if another node didn't report which is the case.
     */
    @Override
    public boolean mayHaveBeenProcessed() {
        return !unprocessed;
    }
}
