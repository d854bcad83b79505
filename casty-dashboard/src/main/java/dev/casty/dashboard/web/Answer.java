package dev.casty.dashboard.web;

import java.nio.charset.StandardCharsets;

/** The status, content type and body of a response from the dashboard. */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record Answer(int status, String type, byte[] body) {
    public static final int OK = 200;
    public static final int UNAVAILABLE = 503;
    static final int BAD_REQUEST = 400;
    static final int NOT_FOUND = 404;
    static final int FAILED = 500;

    /** Creates a successful JSON response. */
    public static Answer json(String text) {
        return new Answer(OK, "application/json", text.getBytes(StandardCharsets.UTF_8));
    }

    /** Creates a plain-text error response. */
    public static Answer text(int status, String why) {
        return new Answer(status, "text/plain; charset=utf-8", (why + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /** Creates a 404 response. */
    public static Answer notFound(String why) {
        return text(NOT_FOUND, why);
    }
}
