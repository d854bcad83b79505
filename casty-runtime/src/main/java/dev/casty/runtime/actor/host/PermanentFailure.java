package dev.casty.runtime.actor.host;

import dev.casty.AskException;

/** The failure of a delivery that its receiver has declared not worth retrying. */
public record PermanentFailure(AskFailure cause) implements AskFailure {
    @Override
    public AskException toException() {
        return cause.toException();
    }
}
