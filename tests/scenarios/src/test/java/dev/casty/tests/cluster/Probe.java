package dev.casty.tests.cluster;

import com.sun.net.httpserver.HttpServer;
import dev.casty.ActorSystem;
import java.nio.charset.StandardCharsets;

/** Serves a system's health with the JDK's HTTP server. */
final class Probe {
    private Probe() {}

    static void serve(ActorSystem system, HttpServer server) {
        // region probe
        server.createContext("/ready", request -> {
            var health = system.health();
            var text = health.reasons().toString().getBytes(StandardCharsets.UTF_8);
            request.sendResponseHeaders(health.ready() ? 200 : 503, text.length);
            request.getResponseBody().write(text);
            request.close();
        });
        // endregion probe
    }
}
