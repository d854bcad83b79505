package dev.casty.dashboard.web;

import io.netty.util.NetUtil;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether an HTTP request may access the dashboard. If a token is configured, the request must carry it or
 * an operator's. Otherwise the server listens only on a loopback address, and the {@code Host} header must be local
 * too, which prevents other sites from reading the dashboard through DNS rebinding.
 */
record AccessControl(@Nullable Token token, WriteAccess operators) {

    /** Returns an error response if the request is not allowed. */
    Optional<Response> check(HttpCall call) {
        if (token != null) {
            return token.isCarriedBy(call) || operators.operator(call).isPresent()
                    ? Optional.empty()
                    : Optional.of(Response.text(Response.UNAUTHORIZED, "a valid token is required")
                            .withHeader("WWW-Authenticate", "Basic realm=\"Casty\", charset=\"UTF-8\""));
        }
        return isLocalHost(call.header("Host"))
                ? Optional.empty()
                : Optional.of(
                        Response.text(Response.FORBIDDEN, "open the dashboard as localhost, or start it with a token"));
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
