package casty.samples.auction;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** A payment provider that outlives the instances, and charges once for each idempotency key. */
final class PaymentServer implements AutoCloseable {
    volatile boolean isDown;
    volatile int limit = Integer.MAX_VALUE;

    private final Map<String, Integer> charges = new ConcurrentHashMap<>();
    private final HttpServer server;

    PaymentServer() throws IOException {
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/charges", this::charge);
        server.start();
    }

    private void charge(HttpExchange exchange) throws IOException {
        try (exchange) {
            int cents = Integer.parseInt(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            int status = isDown ? 503 : cents > limit ? 422 : 204;
            if (status == 204) {
                charges.putIfAbsent(exchange.getRequestHeaders().getFirst("Idempotency-Key"), cents);
            }
            exchange.sendResponseHeaders(status, -1);
        }
    }

    int port() {
        return server.getAddress().getPort();
    }

    long chargedCents() {
        return charges.values().stream().mapToLong(Integer::longValue).sum();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
