package dev.casty.runtime.actor.turn;

/** The outcome of a {@code once} request, as far as its caller knows. */
public enum RequestOutcome {
    /** It is in flight, may have been handled although its caller got a failure, or has led to a request that was. */
    UNKNOWN,
    DONE,
    /** It has reached no handler. */
    UNHANDLED,
    /** Its handler has thrown, and was rolled back. */
    FAILED,
    /** Like {@link #FAILED}, but the handler may have used a service, its own or another actor's. */
    FAILED_OUTSIDE,
    /** The receiver has stored its refusal, and repeats that for the same id. */
    REFUSED;

    public boolean mayHaveChangedReceiver() {
        return this == UNKNOWN || this == DONE;
    }

    /** Whether it is anything but refused or unhandled. */
    public boolean mayHaveEffect() {
        return mayHaveChangedReceiver() || this == FAILED || this == FAILED_OUTSIDE;
    }
}
