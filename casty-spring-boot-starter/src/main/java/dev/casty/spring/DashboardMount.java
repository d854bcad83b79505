package dev.casty.spring;

import dev.casty.dashboard.DashboardPages;
import java.net.URI;
import org.springframework.http.server.RequestPath;

/** The dashboard's pages at a path of the application. */
record DashboardMount(DashboardPages pages, String path) {
    /**
     * Returns the redirect to the path with a trailing slash, which the page needs because it loads resources by
     * relative URLs. It is relative too, because only the browser knows the prefix that proxies and the context path
     * add.
     */
    URI redirect() {
        return URI.create(path.substring(path.lastIndexOf('/') + 1) + "/");
    }

    /** Returns the page for a request below the path. May block. */
    DashboardPages.Page get(RequestPath requestPath, URI uri) {
        var rest = requestPath.pathWithinApplication().value().substring(path.length());
        return pages.get(URI.create(uri.getRawQuery() == null ? rest : rest + "?" + uri.getRawQuery()));
    }
}
