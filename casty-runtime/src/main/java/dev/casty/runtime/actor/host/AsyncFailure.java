package dev.casty.runtime.actor.host;

import dev.casty.AskException;

/**
 * A failure that occurred after the handler had returned, such as that of an asynchronous network call. It doesn't
 * restart the actor, and a retry may succeed.
 */
public record AsyncFailure(AskFailure cause) implements AskFailure {
    @Override
    public AskException toException() {
        return cause.toException();
    }
}
