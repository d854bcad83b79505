package casty.samples.checkout;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;

/** Simulates an external bank. It is slow and sometimes fails, but charges only once per idempotency key. */
final class Bank implements AutoCloseable {
    /** The system property that tells the shop where the bank is. */
    static final String ADDRESS_PROPERTY = "bank.url";

    private static final int SLOWEST_MILLIS = 100;

    private final Map<String, Charge> charges = new ConcurrentHashMap<>();
    private final Set<String> declined = ConcurrentHashMap.newKeySet();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final HttpServer server;

    record Charge(String customer, int cents) {}

    Bank() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(threads);
        server.createContext("/charges", this::charge);
        server.start();
    }

    String address() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    List<Charge> charges() {
        return List.copyOf(charges.values());
    }

    boolean hasDeclined(String customer) {
        return declined.contains(customer);
    }

    private void charge(HttpExchange call) throws IOException {
        try (call) {
            var body = new String(call.getRequestBody().readAllBytes(), UTF_8).split(" ", 2);
            var random = ThreadLocalRandom.current();
            Thread.sleep(random.nextInt(SLOWEST_MILLIS));
            int luck = random.nextInt(10);
            if (luck == 0) {
                call.sendResponseHeaders(503, -1);
                return;
            }
            boolean hasMoney = !body[0].endsWith("7");
            if (hasMoney) {
                var key = call.getRequestHeaders().getFirst("Idempotency-Key");
                charges.putIfAbsent(key, new Charge(body[0], Integer.parseInt(body[1])));
            } else {
                declined.add(body[0]);
            }
            if (luck > 1) { // otherwise, drop the connection without a response
                call.sendResponseHeaders(hasMoney ? 204 : 402, -1);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt(); // the bank is shutting down
        }
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
