package dev.casty.dashboard.web;

import java.nio.charset.StandardCharsets;

/** The status, content type and body of a response from the dashboard. */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record Response(int status, String contentType, byte[] body) {
    public static final int OK = 200;
    public static final int UNAVAILABLE = 503;
    static final int BAD_REQUEST = 400;
    static final int NOT_FOUND = 404;
    static final int INTERNAL_ERROR = 500;

    /** Creates a successful JSON response. */
    public static Response json(String text) {
        return new Response(OK, "application/json", text.getBytes(StandardCharsets.UTF_8));
    }

    /** Creates a plain-text error response. */
    public static Response text(int status, String message) {
        return new Response(status, "text/plain; charset=utf-8", (message + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /** Creates a 404 response. */
    public static Response notFound(String message) {
        return text(NOT_FOUND, message);
    }
}
