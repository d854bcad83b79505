package dev.casty.dashboard.web;

import java.net.URI;
import java.util.Map;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Routes a dashboard URL to a JSON endpoint or a static file, independently of the HTTP server. */
public final class Router {
    /** Security headers that forbid external resources, referrers, caching and embedding in other sites. */
    public static final Map<String, String> HEADERS = Map.of(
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

    private static final Logger LOG = LoggerFactory.getLogger(Router.class);
    private static final String API_PREFIX = "/api/";

    private final Function<Request, Response> api;

    /**
     * Creates a site.
     *
     * @param api handles the paths that start with {@code /api/}
     */
    public Router(Function<Request, Response> api) {
        this.api = api;
    }

    /** Returns the response to a GET request. Failures become error responses. */
    public Response respond(URI uri) {
        try {
            var request = Request.of(uri);
            return request.path().startsWith(API_PREFIX) ? api.apply(request) : StaticFiles.file(request.path());
        } catch (IllegalArgumentException e) {
            return Response.text(Response.BAD_REQUEST, String.valueOf(e.getMessage()));
        } catch (RuntimeException | StackOverflowError e) {
            LOG.warn("The dashboard failed to serve {}", uri, e);
            return Response.text(Response.INTERNAL_ERROR, "internal error: " + e);
        }
    }
}
