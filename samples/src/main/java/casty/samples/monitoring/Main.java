package casty.samples.monitoring;

import dev.casty.ActorFailedException;
import dev.casty.ActorSystem;
import dev.casty.health.HealthServer;
import dev.casty.micrometer.CastyMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;

/** Demonstrates health checks and Prometheus metrics. */
final class Main {
    void main() throws IOException {
        var system = ActorSystem.builder().name("shop").build();
        // region start
        var registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        new CastyMetrics(system).bindTo(registry);

        HealthServer server = HealthServer.start(system, 0)
                .page("/metrics", "text/plain; version=0.0.4; charset=utf-8", registry::scrape);
        // endregion start
        try (system;
                server) {
            sell(system);
            IO.println("GET /ready");
            get(server, "/ready").lines().forEach(System.out::println);
            IO.println("GET /metrics");
            get(server, "/metrics"); // the first scrape discovers the actor classes
            get(server, "/metrics").lines().filter(Main::isOfInterest).sorted().forEach(System.out::println);
        }
    }

    private static void sell(ActorSystem system) {
        CartRef cart = system.actor("cart", CartRef.spec());
        cart.ask(new Cart.Add(2));
        cart.ask(new Cart.Add(1));
        try {
            cart.ask(new Cart.Add(-1));
        } catch (ActorFailedException _) {
            // The failure is counted.
        }
    }

    private static String get(HealthServer server, String path) throws IOException {
        var at = server.address();
        var uri = URI.create("http://" + at.getAddress().getHostAddress() + ":" + at.getPort() + path);
        try (var answer = uri.toURL().openStream()) {
            return new String(answer.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static boolean isOfInterest(String line) {
        return line.startsWith("casty_messages_total")
                || line.startsWith("casty_actor_failures_total")
                || line.startsWith("casty_actors");
    }
}
