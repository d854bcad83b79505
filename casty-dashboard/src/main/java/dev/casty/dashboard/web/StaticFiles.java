package dev.casty.dashboard.web;

import java.io.IOException;
import java.util.Map;

/** Serves the dashboard's HTML, CSS and JavaScript from the class path. The files are small, so they aren't cached. */
final class StaticFiles {
    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "svg", "image/svg+xml");

    private StaticFiles() {}

    /** Returns the file at a URL path. Views need no paths of their own, because the page routes by URL fragment. */
    static Response file(String path) {
        var name = path.equals("/") ? "index.html" : path.substring(1);
        var type = TYPES.get(name.substring(name.lastIndexOf('.') + 1));
        if (type == null || !name.matches("[a-z-]+\\.[a-z]+")) {
            return Response.notFound("no such page; the dashboard starts at /");
        }
        try (var file = StaticFiles.class.getClassLoader().getResourceAsStream("dev/casty/dashboard/page/" + name)) {
            return file == null
                    ? Response.notFound("no such file: " + name)
                    : Response.of(Response.OK, type, file.readAllBytes());
        } catch (IOException e) {
            return Response.text(Response.INTERNAL_ERROR, "the file can't be read: " + e);
        }
    }
}
