package dev.casty.runtime.actor.host;

import dev.casty.AskException;

/**
 * A failure of a delivery's handler, with a classification that is sent to the sender's node.
 *
 * @param isPermanent true if the receiver has declared it not worth retrying. Otherwise it has occurred after the handler had
 *     returned, as that of an asynchronous call does, and has not restarted the actor
 */
public record ClassifiedFailure(AskFailure cause, boolean isPermanent) implements AskFailure {
    @Override
    public AskException toException() {
        return cause.toException();
    }
}
