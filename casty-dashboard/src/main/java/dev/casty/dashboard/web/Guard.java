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
final class Guard {
    static final int UNAUTHORIZED = 401;
    private static final int FORBIDDEN = 403;
    private static final int NO_SUCH_METHOD = 405;

    private final byte @Nullable [] token;

    Guard(@Nullable String token) {
        this.token = token == null ? null : token.getBytes(StandardCharsets.UTF_8);
    }

    /** Returns an error response if the request is not allowed. */
    Optional<Answer> refuse(String method, Headers headers) {
        if (!method.equals("GET")) {
            return Optional.of(Answer.text(NO_SUCH_METHOD, "the dashboard is read-only: use GET"));
        }
        if (token != null) {
            return hasToken(headers, token)
                    ? Optional.empty()
                    : Optional.of(Answer.text(UNAUTHORIZED, "a valid token is required"));
        }
        return isOfThisMachine(String.valueOf(headers.getFirst("Host")))
                ? Optional.empty()
                : Optional.of(Answer.text(FORBIDDEN, "open the dashboard as localhost, or start it with a token"));
    }

    private static boolean hasToken(Headers headers, byte[] token) {
        var given = String.valueOf(headers.getFirst("Authorization"));
        int space = given.indexOf(' ');
        var kind = given.substring(0, Math.max(0, space)).toLowerCase(Locale.ROOT);
        var rest = given.substring(space + 1).trim();
        return switch (kind) {
            case "bearer" -> MessageDigest.isEqual(rest.getBytes(StandardCharsets.UTF_8), token);
            case "basic" -> MessageDigest.isEqual(password(rest), token);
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

    private static boolean isOfThisMachine(String host) {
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
