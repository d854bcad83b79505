package dev.casty.dashboard;

import dev.casty.dashboard.web.WriteAccess;

/**
 * The people and programs that may repair a system over HTTP. Every repair is logged to the logger
 * {@code dev.casty.audit} with the operator's name. Immutable.
 *
 * <pre>{@code
 * Operators.none().withToken("ada", System.getenv("ADA_TOKEN"))
 * }</pre>
 *
 * @since 0.1.0
 */
public final class Operators {
    private static final Operators NONE = new Operators(WriteAccess.DISABLED);

    private final WriteAccess access;

    private Operators(WriteAccess access) {
        this.access = access;
    }

    /** Returns the empty set of operators, with which every repair is refused. */
    public static Operators none() {
        return NONE;
    }

    /**
     * Returns a copy with an operator who authenticates with a token. Clients send the token in an
     * {@code X-Casty-Token} header, as a bearer token, or as the password of HTTP Basic authentication.
     *
     * @param name the name for the audit log
     * @param token a secret of at least 16 printable ASCII characters; surrounding whitespace is ignored
     * @throws IllegalArgumentException if the name is blank, or the token is invalid or belongs to another operator
     */
    public Operators withToken(String name, String token) {
        return new Operators(access.withToken(name, token));
    }

    /**
     * Returns a copy with an operator whom the application's own server authenticates.
     *
     * @param name the name that the application passes to {@link DashboardRequest#withUser}
     * @throws IllegalArgumentException if the name is blank
     */
    public Operators withUser(String name) {
        return new Operators(access.withUser(name));
    }

    WriteAccess access() {
        return access;
    }
}
