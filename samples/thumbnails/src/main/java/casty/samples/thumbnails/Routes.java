package casty.samples.thumbnails;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import dev.casty.ActorSystem;
import dev.casty.AskException;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.regex.Pattern;

/** The HTTP API of a client node. */
final class Routes implements HttpHandler {
    private static final Pattern PATH =
            Pattern.compile("/albums/(?<album>[\\w.-]{1,40})(?<resource>|/progress|/photos/(?<photo>[\\w.-]{1,40}))");
    private static final int MAX_UPLOAD_BYTES = 1 << 20;

    private final ActorSystem system;

    Routes(ActorSystem system) {
        this.system = system;
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        try {
            route(exchange);
        } catch (AskException e) {
            respond(exchange, 503, "try again: " + e.getMessage());
        }
    }

    private void route(HttpExchange exchange) throws IOException {
        var path = PATH.matcher(exchange.getRequestURI().getPath());
        if (!path.matches()) {
            respond(exchange, 404, "not found");
            return;
        }
        var album = AlbumRef.of(system, path.group("album"));
        var photo = path.group("photo");
        switch (exchange.getRequestMethod() + (photo == null ? path.group("resource") : "/photos")) {
            case "PUT/photos" -> upload(exchange, album, photo);
            case "GET/photos" -> download(exchange, album, photo);
            case "GET/progress" -> streamProgress(exchange, album);
            case "GET" -> showStatus(exchange, album);
            default -> respond(exchange, 405, "method not allowed");
        }
    }

    private static void upload(HttpExchange exchange, AlbumRef album, String photo) throws IOException {
        var image = exchange.getRequestBody().readNBytes(MAX_UPLOAD_BYTES + 1);
        if (image.length > MAX_UPLOAD_BYTES) {
            respond(exchange, 413, "an image must have at most " + MAX_UPLOAD_BYTES + " bytes");
            return;
        }
        album.upload(photo, image);
        respond(exchange, 202, "accepted");
    }

    private static void download(HttpExchange exchange, AlbumRef album, String photo) throws IOException {
        var thumbnail = album.thumbnail(photo);
        if (thumbnail.isPresent()) {
            respond(exchange, 200, "image/png", thumbnail.get());
        } else {
            respond(exchange, 404, "there is no thumbnail of " + photo);
        }
    }

    private static void showStatus(HttpExchange exchange, AlbumRef album) throws IOException {
        var status = album.status();
        respond(exchange, 200, status.pending() + " pending, " + status.rendered() + " rendered");
    }

    /** The actor takes over the connection, and closes it when it stops. */
    private void streamProgress(HttpExchange exchange, AlbumRef album) throws IOException {
        var status = album.status();
        exchange.getResponseHeaders().set("Content-Type", "text/event-stream");
        exchange.sendResponseHeaders(200, 0);
        system.actor(ProgressRef.spec(album, status, new PrintWriter(exchange.getResponseBody(), false, UTF_8)));
    }

    private static void respond(HttpExchange exchange, int status, String text) throws IOException {
        respond(exchange, status, "text/plain; charset=utf-8", (text + "\n").getBytes(UTF_8));
    }

    private static void respond(HttpExchange exchange, int status, String type, byte[] body) throws IOException {
        try (exchange) {
            exchange.getResponseHeaders().set("Content-Type", type);
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
        }
    }
}
