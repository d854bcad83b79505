package dev.casty.dashboard;

import dev.casty.ActorSystem;
import dev.casty.dashboard.repair.RepairApi;
import dev.casty.dashboard.view.Views;
import dev.casty.dashboard.web.Router;
import java.net.URI;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The content of the {@link Dashboard} without its HTTP server, for applications that serve it from their own.
 *
 * <p><b>The pages expose actor state and don't authenticate readers</b>, so the application must restrict access to
 * them. Repairs are accepted only from the given {@link Operators}. This class is thread-safe.
 *
 * @since 0.1.0
 */
public final class DashboardPages implements AutoCloseable {
    private final RepairApi repairs;
    private final @Nullable Views views;
    private final Router router;

    private DashboardPages(RepairApi repairs, @Nullable Views views, Operators operators) {
        this.repairs = repairs;
        this.views = views;
        router = new Router(views == null ? repairs::respond : views::respond, repairs.gate(operators.access()));
    }

    /** Creates read-only pages for a system, and starts recording its metrics, failures and dead letters. */
    public static DashboardPages of(ActorSystem system) {
        return of(system, Operators.none());
    }

    /** Like {@link #of(ActorSystem)}, but lets these operators repair the system. */
    public static DashboardPages of(ActorSystem system, Operators operators) {
        Objects.requireNonNull(operators, "operators");
        var repairs = new RepairApi(system);
        return new DashboardPages(repairs, new Views(system, repairs), operators);
    }

    /**
     * Creates only the part of the JSON API that lists and repairs effects: {@code /api/effects}, {@code /api/repair}
     * and {@code /api/repairs}. It records nothing and exposes no actor state.
     */
    public static DashboardPages repairsOnly(ActorSystem system, Operators operators) {
        return new DashboardPages(new RepairApi(system), null, operators);
    }

    /**
     * Returns the response to a GET request. This method may block while it inspects the system or queries another
     * node. A failure is returned as a page with an error status.
     *
     * @param address the request's path and query, relative to the path at which the dashboard is mounted; {@code /} is
     *     the main page. The browser's URL for the main page must end with a slash
     */
    public Page get(URI address) {
        return respond(DashboardRequest.of("GET", address, name -> null));
    }

    /** Like {@link #get}, for a request with any method. For HEAD, the server must omit the returned body. */
    public Page respond(DashboardRequest request) {
        var response = router.respond(request.call());
        return new Page(response.status(), response.headers(), response.body());
    }

    Router router() {
        return router;
    }

    /** Stops observing the actor system, which keeps running, and stops any repairs in progress. */
    @Override
    public void close() {
        repairs.close();
        if (views != null) {
            views.close();
        }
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
