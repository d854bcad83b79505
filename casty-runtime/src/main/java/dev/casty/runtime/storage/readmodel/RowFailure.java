package dev.casty.runtime.storage.readmodel;

/** Thrown if one actor's row can't be computed or stored because of its own state, so that other actors are unaffected. */
public final class RowFailure extends RuntimeException {
    private static final long serialVersionUID = 1;

    public RowFailure(String message, Throwable cause) {
        super(message, cause);
    }
}
