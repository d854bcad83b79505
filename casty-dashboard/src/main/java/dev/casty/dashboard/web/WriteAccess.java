package dev.casty.dashboard.web;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides whether a request may change the system, and identifies its operator. Immutable.
 *
 * <p>A browser adds cookies and Basic credentials to requests that other sites trigger, so credentials alone prove
 * nothing. Two independent checks stop such requests: the browser must not report another origin, and the body must be
 * JSON, which another site can't send without a CORS preflight that the dashboard never approves.
 */
public final class WriteAccess {
    public static final WriteAccess DISABLED = new WriteAccess(List.of(), List.of());

    private final List<TokenHolder> holders;
    private final List<String> users;

    private record TokenHolder(String name, Token token) {}

    private WriteAccess(List<TokenHolder> holders, List<String> users) {
        this.holders = holders;
        this.users = users;
    }

    public WriteAccess withToken(String name, String text) {
        var holder = new TokenHolder(requireName(name), new Token(text));
        if (!text.strip().matches("[ -~]+")) {
            throw new IllegalArgumentException("the token of " + name + " must have only printable ASCII characters");
        }
        if (accepts(holder.token())) {
            throw new IllegalArgumentException("the token of " + name + " must differ from those of other operators");
        }
        return new WriteAccess(
                Stream.concat(holders.stream(), Stream.of(holder)).toList(), users);
    }

    public WriteAccess withUser(String name) {
        return new WriteAccess(
                holders,
                Stream.concat(users.stream(), Stream.of(requireName(name))).toList());
    }

    private static String requireName(String name) {
        if (name.isBlank()) {
            throw new IllegalArgumentException("an operator's name must not be blank");
        }
        return name;
    }

    boolean isEnabled() {
        return !holders.isEmpty() || !users.isEmpty();
    }

    /** Returns whether the token is an operator's. */
    public boolean accepts(Token token) {
        return holders.stream().anyMatch(each -> each.token().isSameAs(token));
    }

    /** Returns the name of the operator whose credentials the request carries. */
    Optional<String> operator(HttpCall call) {
        return holders.stream()
                .filter(each -> each.token().isCarriedBy(call))
                .map(TokenHolder::name)
                .findFirst()
                .or(() -> Optional.of(call.user()).filter(users::contains));
    }

    /** Returns the name of the operator, or throws if the request must not change the system. */
    String authorize(HttpCall call) {
        if (!isEnabled()) {
            throw new StatusException(
                    Response.FORBIDDEN,
                    "repairs are disabled; enable them with Dashboard.Builder.operator or casty.repair.enabled");
        }
        if (isCrossOrigin(call)) {
            throw new StatusException(Response.FORBIDDEN, "repairs are not accepted from another origin");
        }
        var operator = operator(call)
                .orElseThrow(() -> new StatusException(
                        Response.FORBIDDEN,
                        "repairs require an operator's credentials"
                                + (Token.isOfferedBy(call)
                                        ? ", and the token that was sent is not an operator's"
                                        : "")));
        if (!call.header("Content-Type").toLowerCase(Locale.ROOT).matches("application/json\\s*(;.*)?")) {
            throw new StatusException(Response.UNSUPPORTED_MEDIA_TYPE, "Content-Type must be application/json");
        }
        return operator;
    }

    /**
     * Prefers {@code Sec-Fetch-Site}, which survives a proxy that rewrites {@code Host}. Browsers omit it over plain
     * HTTP, and other clients send neither header.
     */
    private static boolean isCrossOrigin(HttpCall call) {
        var site = call.header("Sec-Fetch-Site");
        if (!site.isEmpty()) {
            return !site.equals("same-origin");
        }
        var origin = call.header("Origin");
        var host = call.header("Host");
        return !origin.isEmpty()
                && !origin.equalsIgnoreCase("http://" + host)
                && !origin.equalsIgnoreCase("https://" + host);
    }
}
