package dev.casty.dashboard.web;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** The dashboard's embedded HTTP or HTTPS server, based on the JDK's {@link HttpServer}. */
public final class DashboardServer implements AutoCloseable {
    private static final int PORTS_TO_TRY = 100;
    private static final int NO_BODY = -1;

    private final HttpServer server;
    private final ExecutorService executor;
    private final AccessControl accessControl;
    private final Router router;
    private final URI address;

    private DashboardServer(HttpServer server, ServerSettings settings, Router router) {
        this.server = server;
        this.router = router;
        accessControl = new AccessControl(settings.token(), router.writes().access());
        var host = settings.host().indexOf(':') < 0 ? settings.host() : "[" + settings.host() + "]";
        address = URI.create((server instanceof HttpsServer ? "https://" : "http://") + host + ":"
                + server.getAddress().getPort() + "/");
        executor = Executors.newVirtualThreadPerTaskExecutor();
        server.setExecutor(executor);
        server.createContext("/", this::handle);
    }

    /** Starts a server for the site. */
    public static DashboardServer start(ServerSettings settings, Router router) {
        var host = resolve(settings.host());
        var tls = tlsOf(settings);
        if (!host.isLoopbackAddress() && (tls == null || settings.token() == null)) {
            throw new IllegalStateException("the dashboard would be reachable from other machines at " + settings.host()
                    + ": configure tls(certificate, key) and token(text), or bind it to localhost");
        }
        var server = new DashboardServer(open(host, settings.port(), tls), settings, router);
        server.startAsDaemon();
        return server;
    }

    private static InetAddress resolve(String host) {
        try {
            return InetAddress.getByName(host);
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException("the dashboard can't listen at '" + host + "': no such host", e);
        }
    }

    private static @Nullable SSLContext tlsOf(ServerSettings settings) {
        var certificate = settings.certificate();
        var key = settings.key();
        return certificate == null || key == null ? null : ServerTls.load(certificate, key);
    }

    private static HttpServer open(InetAddress host, int port, @Nullable SSLContext tls) {
        boolean isFixedPort = port != ServerSettings.FIRST_FREE_PORT;
        int first = isFixedPort ? port : ServerSettings.DEFAULT_PORT;
        int last = isFixedPort ? port : ServerSettings.DEFAULT_PORT + PORTS_TO_TRY - 1;
        for (int next = first; next <= last; next++) {
            try {
                return open(new InetSocketAddress(host, next), tls);
            } catch (BindException inUse) {
                // try the next port
            } catch (IOException e) {
                throw new IllegalStateException("the dashboard can't listen at " + host + ":" + next + ": " + e, e);
            }
        }
        throw new IllegalStateException("the dashboard can't listen at " + host.getHostAddress() + ": "
                + (isFixedPort ? "port " + port + " is in use" : "ports " + first + " to " + last + " are in use"));
    }

    private static HttpServer open(InetSocketAddress address, @Nullable SSLContext tls) throws IOException {
        if (tls == null) {
            return HttpServer.create(address, 0);
        }
        var server = HttpsServer.create(address, 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        return server;
    }

    /** The server's thread inherits daemon status from the thread that starts it, and must not keep the JVM alive. */
    private void startAsDaemon() {
        var starter = Thread.ofPlatform().name("casty-dashboard").daemon().start(server::start);
        boolean interrupted = false;
        while (starter.isAlive()) {
            try {
                starter.join();
            } catch (InterruptedException _) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns the dashboard's URL. */
    public URI address() {
        return address;
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            var method = exchange.getRequestMethod();
            var body = exchange.getRequestBody().readNBytes(HttpCall.MAX_BODY_BYTES + 1);
            var call = new HttpCall(method, exchange.getRequestURI(), exchange.getRequestHeaders()::getFirst, "", body);
            var refusal = accessControl.check(call);
            refusal.ifPresent(_ -> router.refused(call));
            var response = refusal.orElseGet(() -> router.respond(call));
            var headers = exchange.getResponseHeaders();
            response.headers().forEach(headers::set);
            if (method.equals("HEAD")) {
                headers.set("Content-Length", String.valueOf(response.body().length));
                exchange.sendResponseHeaders(response.status(), NO_BODY);
            } else {
                exchange.sendResponseHeaders(response.status(), response.body().length);
                exchange.getResponseBody().write(response.body());
            }
        }
    }

    @Override
    public void close() {
        server.stop(0);
        executor.shutdownNow(); // interrupts requests that are waiting for a stalled journal
        executor.close();
    }
}
