package dev.casty.dashboard.web;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/** The status, headers and body of a response from the dashboard. */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record Response(int status, Map<String, String> headers, byte[] body) {
    public static final int OK = 200;
    public static final int ACCEPTED = 202;
    public static final int UNAVAILABLE = 503;
    static final int BAD_REQUEST = 400;
    static final int UNAUTHORIZED = 401;
    static final int FORBIDDEN = 403;
    public static final int NOT_FOUND = 404;
    static final int METHOD_NOT_ALLOWED = 405;
    static final int CONTENT_TOO_LARGE = 413;
    static final int UNSUPPORTED_MEDIA_TYPE = 415;
    static final int INTERNAL_ERROR = 500;

    /** Security headers that forbid external resources, referrers, caching and embedding in other sites. */
    private static final Map<String, String> SECURITY_HEADERS = Map.of(
            "Content-Security-Policy",
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self';"
                    + " base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
            "Cross-Origin-Resource-Policy",
            "same-origin",
            "Referrer-Policy",
            "no-referrer",
            "X-Content-Type-Options",
            "nosniff",
            "Cache-Control",
            "no-store");

    static Response of(int status, String contentType, byte[] body) {
        return new Response(status, SECURITY_HEADERS, body).withHeader("Content-Type", contentType);
    }

    Response withHeader(String name, String value) {
        var all = new HashMap<>(headers);
        all.put(name, value);
        return new Response(status, Map.copyOf(all), body);
    }

    /** Creates a successful JSON response. */
    public static Response json(String text) {
        return json(OK, text);
    }

    /** Creates a JSON response. */
    public static Response json(int status, String text) {
        return of(status, "application/json", text.getBytes(StandardCharsets.UTF_8));
    }

    /** Creates a plain-text error response. */
    public static Response text(int status, String message) {
        return of(status, "text/plain; charset=utf-8", (message + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /** Creates a 404 response. */
    public static Response notFound(String message) {
        return text(NOT_FOUND, message);
    }
}
