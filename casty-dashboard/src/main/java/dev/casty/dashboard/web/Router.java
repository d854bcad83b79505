package dev.casty.dashboard.web;

import static dev.casty.dashboard.web.Json.object;

import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Routes a request to a JSON view, a repair or a static file, independently of the HTTP server.
 *
 * @param views handles GET requests for the paths that start with {@code /api/}
 */
public record Router(Function<Request, Response> views, WriteGate writes) {
    private static final Logger LOG = LoggerFactory.getLogger(Router.class);
    private static final String API_PREFIX = "/api/";
    private static final String REPAIR = "/api/repair";
    private static final String SESSION = "/api/session";

    /** Returns the response to a request. For HEAD, the server has to omit the body. */
    public Response respond(HttpCall call) {
        return catchingFailures(call.address().getRawPath(), () -> route(call));
    }

    /** Logs a request that the server has refused before routing it, if it is a repair. */
    void refused(HttpCall call) {
        if (call.method().equals("POST") && REPAIR.equals(call.address().getPath())) {
            writes.audit().refused(writes.access().operator(call).orElse(""), "it may not access the dashboard");
        }
    }

    /** Returns the handler's response, or an error response if the handler throws. */
    public static Response catchingFailures(String path, Supplier<Response> handler) {
        try {
            return handler.get();
        } catch (StatusException e) {
            return e.response();
        } catch (IllegalArgumentException e) {
            return Response.text(Response.BAD_REQUEST, String.valueOf(e.getMessage()));
        } catch (RuntimeException | StackOverflowError e) {
            LOG.warn("The dashboard failed to serve {}. Actors are not affected. Report this if it repeats", path, e);
            return Response.text(Response.INTERNAL_ERROR, "internal error: " + e);
        }
    }

    private Response route(HttpCall call) {
        var request = Request.of(call.address());
        if (request.path().equals(REPAIR)) {
            return call.method().equals("POST") ? writes.respond(call) : methodNotAllowed("POST");
        } else if (!call.method().equals("GET") && !call.method().equals("HEAD")) {
            return methodNotAllowed("GET, HEAD");
        } else if (request.path().equals(SESSION)) {
            return session(call);
        }
        return request.path().startsWith(API_PREFIX) ? views.apply(request) : StaticFiles.file(request.path());
    }

    /** Tells the page whether to offer repairs, and whether it has to ask for a token. */
    private Response session(HttpCall call) {
        var operator = writes.access().operator(call).orElse(null);
        return Response.json(Json.write(object("repairs", writes.access().isEnabled(), "operator", operator)));
    }

    private static Response methodNotAllowed(String allowed) {
        return Response.text(Response.METHOD_NOT_ALLOWED, "this path supports only " + allowed)
                .withHeader("Allow", allowed);
    }
}
