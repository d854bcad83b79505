package dev.casty.dashboard;

import dev.casty.ActorSystem;
import dev.casty.dashboard.view.Views;
import dev.casty.dashboard.web.Response;
import dev.casty.dashboard.web.Router;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;

/**
 * The content of the {@link Dashboard} without its HTTP server, for applications that serve it from their own.
 *
 * <p>The pages are read-only, but <b>they expose actor state and perform no authentication</b>, so the application must
 * restrict access to them. This class is thread-safe.
 *
 * @since 0.1.0
 */
public final class DashboardPages implements AutoCloseable {
    private final Views views;
    private final Router router;

    private DashboardPages(Views views) {
        this.views = views;
        router = new Router(views::respond);
    }

    /** Creates the pages for a system, and starts recording its failures and dead letters. */
    public static DashboardPages of(ActorSystem system) {
        return new DashboardPages(new Views(system));
    }

    /**
     * Returns the response to a GET request. This method may block while it inspects the system or queries another
     * node. A failure is returned as a page with an error status.
     *
     * @param address the request's path and query, relative to the path at which the dashboard is mounted; {@code /} is
     *     the main page. The browser's URL for the main page must end with a slash, because the page loads its
     *     resources by relative URLs
     */
    public Page get(URI address) {
        Response response = router.respond(address);
        var headers = new HashMap<>(Router.HEADERS);
        headers.put("Content-Type", response.contentType());
        return new Page(response.status(), Map.copyOf(headers), response.body());
    }

    /** Stops observing the actor system, which keeps running. */
    @Override
    public void close() {
        views.close();
    }

    /**
     * An HTTP response.
     *
     * @param status the status code
     * @param headers all response headers except {@code Content-Length}. They include security headers that prevent
     *     other sites from reading or embedding the page
     * @param body the response body
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Page(int status, Map<String, String> headers, byte[] body) {}
}
