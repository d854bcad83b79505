package dev.casty.dashboard.web;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Locale;
import java.util.Objects;

/** A secret that authenticates requests. It is compared in constant time, and never printed. */
public final class Token {
    /** For applications whose own security uses the {@code Authorization} header. */
    private static final String HEADER = "X-Casty-Token";

    private static final int MIN_LENGTH = 16;

    private final byte[] secret;

    /** Ignores surrounding whitespace, which a token read from a file often has and a header can't carry. */
    public Token(String text) {
        var stripped = Objects.requireNonNull(text, "token must not be null. Is its environment variable set?")
                .strip();
        if (stripped.length() < MIN_LENGTH) {
            throw new IllegalArgumentException(
                    "token must have at least " + MIN_LENGTH + " characters, but has " + stripped.length());
        }
        secret = stripped.getBytes(StandardCharsets.UTF_8);
    }

    boolean isSameAs(Token other) {
        return MessageDigest.isEqual(other.secret, secret);
    }

    /** Basic credentials, and any that identify a user, may be meant for the application instead. */
    static boolean isOfferedBy(HttpCall call) {
        return !call.header(HEADER).isEmpty()
                || (call.user().isEmpty()
                        && call.header("Authorization").toLowerCase(Locale.ROOT).startsWith("bearer "));
    }

    boolean isCarriedBy(HttpCall call) {
        return matches(call.header(HEADER)) || matches(credentials(call.header("Authorization")));
    }

    /** Servers decode headers as Latin-1, whether the client encoded them as UTF-8 or as Latin-1. */
    private boolean matches(String text) {
        var asUtf8 = new String(text.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
        return isSecret(text) || isSecret(asUtf8);
    }

    private boolean isSecret(String text) {
        return MessageDigest.isEqual(text.strip().getBytes(StandardCharsets.UTF_8), secret);
    }

    private static String credentials(String authorization) {
        int space = authorization.indexOf(' ');
        var value = authorization.substring(space + 1).trim();
        return switch (authorization.substring(0, Math.max(0, space)).toLowerCase(Locale.ROOT)) {
            case "bearer" -> value;
            case "basic" -> password(value);
            default -> "";
        };
    }

    /** Extracts the password from Basic credentials, ignoring the user name. */
    private static String password(String encoded) {
        try {
            var pair = new String(Base64.getDecoder().decode(encoded), StandardCharsets.ISO_8859_1);
            return pair.substring(pair.indexOf(':') + 1);
        } catch (IllegalArgumentException notEncoded) {
            return "";
        }
    }
}
