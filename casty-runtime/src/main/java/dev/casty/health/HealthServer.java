package dev.casty.health;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.casty.ActorSystem;
import dev.casty.Health;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * A small HTTP server that exposes a system's {@linkplain ActorSystem#health health} to Kubernetes probes and load
 * balancers.
 *
 * <table>
 *   <caption>Endpoints</caption>
 *   <tr><th>Path</th><th>200</th><th>503, with the reasons as plain text</th></tr>
 *   <tr><td>{@code /live}</td><td>the system is ready, or can become ready</td><td>restart the process</td></tr>
 *   <tr><td>{@code /ready}</td><td>the system can serve requests</td><td>route requests elsewhere</td></tr>
 * </table>
 *
 * <p>Only GET and HEAD are supported. There is no authentication, and responses can reveal node addresses and journal
 * file names to any client that reaches the port.
 *
 * <p>Up to 32 probes at a time are answered even while handlers occupy all cores. Close the server after the actor
 * system, so that it can report the shutdown. Unless a daemon thread has started it, an open server can keep the JVM
 * running after {@code main} returns.
 *
 * @since 0.1.0
 */
public final class HealthServer implements AutoCloseable {
    private static final int MAX_THREADS = 32;
    private static final int OK = 200;
    private static final int NO_SUCH_PAGE = 404;
    private static final int NO_SUCH_METHOD = 405;
    private static final int BROKEN = 500;
    private static final int UNAVAILABLE = 503;

    private final HttpServer server;
    private final ThreadPoolExecutor threads;

    private record Page(int status, String type, String text) {}

    private HealthServer(HttpServer server, ActorSystem system) {
        this.server = server;
        threads = new ThreadPoolExecutor(
                0,
                MAX_THREADS,
                10,
                TimeUnit.SECONDS,
                new SynchronousQueue<>(),
                Thread.ofPlatform().daemon().name("casty-health-", 0).factory());
        server.setExecutor(threads);
        answer("/live", () -> page(system, Health::live));
        answer("/ready", () -> page(system, Health::ready));
        answer("/", () -> new Page(NO_SUCH_PAGE, "text/plain", "the endpoints are /live and /ready"));
    }

    /**
     * Starts a server on the loopback address, which accepts only local connections.
     *
     * @param port the port to listen on, or 0 to let the operating system choose one
     * @throws UncheckedIOException if the port is in use
     */
    public static HealthServer start(ActorSystem system, int port) {
        return start(system, new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    }

    /**
     * Starts a server on the given address. Kubernetes probes need a non-loopback address, such as
     * {@code new InetSocketAddress(8558)}, which binds to all interfaces.
     *
     * @throws UncheckedIOException if the port is in use, or the address does not belong to this machine
     */
    public static HealthServer start(ActorSystem system, InetSocketAddress address) {
        Objects.requireNonNull(system, "system");
        try {
            var started = new HealthServer(HttpServer.create(address, 0), system);
            started.server.start();
            return started;
        } catch (IOException e) {
            throw new UncheckedIOException("the health server can't listen on " + address + ": " + e.getMessage(), e);
        }
    }

    /**
     * Adds an endpoint, such as {@code /metrics} for Prometheus.
     *
     * @param type the content type, such as {@code "text/plain; version=0.0.4"}
     * @param text supplies the response body for each request, and may be called concurrently. If it throws a
     *     {@code RuntimeException}, the response has status 500
     * @return this server
     */
    public HealthServer page(String path, String type, Supplier<String> text) {
        answer(path, () -> new Page(OK, type, text.get()));
        return this;
    }

    /** Returns the address and port to which the server is bound. */
    public InetSocketAddress address() {
        return server.getAddress();
    }

    private static Page page(ActorSystem system, Predicate<Health> isGood) {
        var health = system.health();
        var text = health.reasons().stream().map(each -> each + "\n").collect(Collectors.joining());
        return new Page(isGood.test(health) ? OK : UNAVAILABLE, "text/plain", text.isEmpty() ? "ok\n" : text);
    }

    private void answer(String path, Supplier<Page> page) {
        server.createContext(path, exchange -> {
            try (exchange) {
                boolean isKnown =
                        path.equals("/") || exchange.getRequestURI().getPath().equals(path);
                send(
                        exchange,
                        isKnown ? pageFor(exchange, page) : new Page(NO_SUCH_PAGE, "text/plain", "no such page"));
            }
        });
    }

    private static Page pageFor(HttpExchange exchange, Supplier<Page> page) {
        var method = exchange.getRequestMethod();
        if (!method.equals("GET") && !method.equals("HEAD")) {
            return new Page(NO_SUCH_METHOD, "text/plain", "only GET and HEAD are supported");
        }
        try {
            return page.get();
        } catch (RuntimeException e) {
            return new Page(BROKEN, "text/plain", "this page could not be rendered: " + e);
        }
    }

    private static void send(HttpExchange exchange, Page page) throws IOException {
        var bytes = page.text().getBytes(StandardCharsets.UTF_8);
        boolean isHead = exchange.getRequestMethod().equals("HEAD");
        exchange.getResponseHeaders()
                .set("Content-Type", page.type() + (page.type().contains("charset") ? "" : "; charset=utf-8"));
        exchange.getResponseHeaders().set("Cache-Control", "no-store");
        exchange.sendResponseHeaders(page.status(), isHead ? -1 : bytes.length);
        if (!isHead) {
            exchange.getResponseBody().write(bytes);
        }
    }

    /** Stops the server without waiting for requests in progress. Does not close the actor system. */
    @Override
    public void close() {
        server.stop(0);
        threads.shutdown();
    }
}
