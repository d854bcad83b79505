package dev.casty.dashboard.web;

/** Ends a request with an error status. The message is the response's body. */
public final class StatusException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final int status;

    public StatusException(int status, String message) {
        super(message, null, false, false);
        this.status = status;
    }

    Response response() {
        return Response.text(status, String.valueOf(getMessage()));
    }
}
