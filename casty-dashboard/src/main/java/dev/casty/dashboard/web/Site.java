package dev.casty.dashboard.web;

import java.net.URI;
import java.util.Map;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Routes a dashboard URL to a JSON endpoint or a static file, independently of the HTTP server. */
public final class Site {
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

    private static final Logger LOG = LoggerFactory.getLogger(Site.class);
    private static final String DATA = "/api/";

    private final Function<Query, Answer> data;

    /**
     * Creates a site.
     *
     * @param data handles the paths that start with {@code /api/}
     */
    public Site(Function<Query, Answer> data) {
        this.data = data;
    }

    /** Returns the response to a GET request. Failures become error responses. */
    public Answer answer(URI requested) {
        try {
            var query = Query.of(requested);
            return query.path().startsWith(DATA) ? data.apply(query) : Files.file(query.path());
        } catch (IllegalArgumentException e) {
            return Answer.text(Answer.BAD_REQUEST, String.valueOf(e.getMessage()));
        } catch (RuntimeException | StackOverflowError e) {
            LOG.warn("The dashboard failed to serve {}", requested, e);
            return Answer.text(Answer.FAILED, "internal error: " + e);
        }
    }
}
