package dev.casty.dashboard.web;

import com.sun.net.httpserver.Headers;
import io.netty.util.NetUtil;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether an HTTP request may access the dashboard. If a token is configured, the request must carry it.
 * Otherwise the server listens only on a loopback address, and the {@code Host} header must be local too, which
 * prevents other sites from reading the dashboard through DNS rebinding.
 */
final class AccessControl {
    static final int UNAUTHORIZED = 401;
    private static final int FORBIDDEN = 403;
    private static final int METHOD_NOT_ALLOWED = 405;

    private final byte @Nullable [] token;

    AccessControl(@Nullable String token) {
        this.token = token == null ? null : token.getBytes(StandardCharsets.UTF_8);
    }

    /** Returns an error response if the request is not allowed. */
    Optional<Response> check(String method, Headers headers) {
        if (!method.equals("GET")) {
            return Optional.of(Response.text(METHOD_NOT_ALLOWED, "the dashboard is read-only: use GET"));
        }
        if (token != null) {
            return hasToken(headers, token)
                    ? Optional.empty()
                    : Optional.of(Response.text(UNAUTHORIZED, "a valid token is required"));
        }
        return isLocalHost(String.valueOf(headers.getFirst("Host")))
                ? Optional.empty()
                : Optional.of(Response.text(FORBIDDEN, "open the dashboard as localhost, or start it with a token"));
    }

    private static boolean hasToken(Headers headers, byte[] token) {
        var authorization = String.valueOf(headers.getFirst("Authorization"));
        int space = authorization.indexOf(' ');
        var scheme = authorization.substring(0, Math.max(0, space)).toLowerCase(Locale.ROOT);
        var credentials = authorization.substring(space + 1).trim();
        return switch (scheme) {
            case "bearer" -> MessageDigest.isEqual(credentials.getBytes(StandardCharsets.UTF_8), token);
            case "basic" -> MessageDigest.isEqual(password(credentials), token);
            default -> false;
        };
    }

    /** Extracts the password from Basic credentials, ignoring the user name. */
    private static byte[] password(String encoded) {
        try {
            var pair = new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8);
            return pair.substring(pair.indexOf(':') + 1).getBytes(StandardCharsets.UTF_8);
        } catch (IllegalArgumentException notEncoded) {
            return new byte[0];
        }
    }

    private static boolean isLocalHost(String host) {
        int port = host.lastIndexOf(':');
        var name = port > host.lastIndexOf(']') ? host.substring(0, port) : host;
        return name.equalsIgnoreCase("localhost") || isLoopback(name);
    }

    /** Accepts only IP address literals, and never resolves a host name. */
    private static boolean isLoopback(String text) {
        var address = NetUtil.createInetAddressFromIpAddressString(text);
        return address != null && address.isLoopbackAddress();
    }
}
