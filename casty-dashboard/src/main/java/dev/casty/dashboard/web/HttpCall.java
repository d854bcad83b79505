package dev.casty.dashboard.web;

import java.net.URI;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP request, independent of the server that received it.
 *
 * @param user the user whom the application's server has authenticated; empty if there is none
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record HttpCall(
        String method, URI address, Function<String, @Nullable String> headers, String user, byte[] body) {
    public static final int MAX_BODY_BYTES = 16 * 1024;

    /** Returns a header, or an empty string if it is absent. */
    String header(String name) {
        return Objects.requireNonNullElse(headers.apply(name), "");
    }
}
