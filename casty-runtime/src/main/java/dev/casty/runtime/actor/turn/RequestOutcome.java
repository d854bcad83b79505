package dev.casty.runtime.actor.turn;

/** What the caller of a {@code once} request knows about it. */
public enum RequestOutcome {
    /** It is in flight, or may have been handled although its caller got a failure. */
    UNKNOWN,
    DONE,
    /** It has reached no handler. */
    UNHANDLED,
    /** Its handler has thrown, and was rolled back. */
    FAILED,
    /** The receiver has stored its refusal, and repeats that for the same id. */
    REFUSED;

    public boolean mayHaveChangedReceiver() {
        return this == UNKNOWN || this == DONE;
    }

    /** A failed handler may have used a service, or have made a request of its own. */
    public boolean mayHaveEffect() {
        return mayHaveChangedReceiver() || this == FAILED;
    }
}
