package dev.casty.spring.web;

import dev.casty.dashboard.DashboardPages;
import java.net.URI;
import org.springframework.http.server.RequestPath;

/** The dashboard's pages at a path of the application. */
public record DashboardMount(DashboardPages pages, String path) {
    /**
     * Returns the redirect to the path with a trailing slash, which the page needs because it loads resources by
     * relative URLs. It is relative too, because only the browser knows the prefix that proxies and the context path
     * add.
     */
    public URI redirect() {
        return URI.create(path.substring(path.lastIndexOf('/') + 1) + "/");
    }

    /** Returns the only path that accepts methods other than GET and HEAD. */
    public String repairPath() {
        return path + "/api/repair";
    }

    /** Returns a request's path and query, relative to the dashboard. */
    public URI address(RequestPath requestPath, URI uri) {
        var rest = requestPath.pathWithinApplication().value().substring(path.length());
        return URI.create(uri.getRawQuery() == null ? rest : rest + "?" + uri.getRawQuery());
    }
}
