package dev.casty.dashboard.web;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** The dashboard's embedded HTTP or HTTPS server, based on the JDK's {@link HttpServer}. */
public final class PageServer implements AutoCloseable {
    private static final int PORTS_TO_TRY = 100;

    private final HttpServer server;
    private final ExecutorService executor;
    private final Guard guard;
    private final Site site;
    private final URI address;

    private PageServer(HttpServer server, Settings settings, Site site) {
        this.server = server;
        this.site = site;
        guard = new Guard(settings.token());
        var host = settings.host().indexOf(':') < 0 ? settings.host() : "[" + settings.host() + "]";
        address = URI.create((server instanceof HttpsServer ? "https://" : "http://") + host + ":"
                + server.getAddress().getPort() + "/");
        executor = Executors.newVirtualThreadPerTaskExecutor();
        server.setExecutor(executor);
        server.createContext("/", this::handle);
    }

    /** Starts a server for the site. */
    public static PageServer start(Settings settings, Site site) {
        var host = resolve(settings.host());
        var tls = tlsOf(settings);
        if (!host.isLoopbackAddress() && (tls == null || settings.token() == null)) {
            throw new IllegalStateException("the dashboard would be reachable from other machines at " + settings.host()
                    + ": configure tls(certificate, key) and token(text), or bind it to localhost");
        }
        var server = new PageServer(open(host, settings.port(), tls), settings, site);
        server.begin();
        return server;
    }

    private static InetAddress resolve(String host) {
        try {
            return InetAddress.getByName(host);
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException("the dashboard can't listen at '" + host + "': no such host", e);
        }
    }

    private static @Nullable SSLContext tlsOf(Settings settings) {
        var certificate = settings.certificate();
        var key = settings.key();
        if (certificate == null || key == null) {
            return null;
        }
        try {
            var context = SslContextBuilder.forServer(certificate.toFile(), key.toFile())
                    .sslProvider(SslProvider.JDK)
                    .build();
            return ((JdkSslContext) context).context();
        } catch (SSLException | IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "the dashboard can't use the certificate " + certificate + " with the key " + key + ": "
                            + e.getMessage(),
                    e);
        }
    }

    private static HttpServer open(InetAddress host, int port, @Nullable SSLContext tls) {
        boolean isGiven = port != Settings.ANY_FROM_FIRST;
        int first = isGiven ? port : Settings.FIRST_PORT;
        int last = isGiven ? port : Settings.FIRST_PORT + PORTS_TO_TRY - 1;
        for (int next = first; next <= last; next++) {
            try {
                return open(new InetSocketAddress(host, next), tls);
            } catch (BindException taken) {
                // try the next port
            } catch (IOException e) {
                throw new IllegalStateException("the dashboard can't listen at " + host + ":" + next + ": " + e, e);
            }
        }
        throw new IllegalStateException("the dashboard can't listen at " + host.getHostAddress() + ": "
                + (isGiven ? "port " + port + " is in use" : "ports " + first + " to " + last + " are in use"));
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
    private void begin() {
        var starter = Thread.ofPlatform().name("casty-dashboard").daemon().start(server::start);
        boolean interrupted = false;
        while (starter.isAlive()) {
            try {
                starter.join();
            } catch (InterruptedException e) {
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
            var answer = guard.refuse(exchange.getRequestMethod(), exchange.getRequestHeaders())
                    .orElseGet(() -> site.answer(exchange.getRequestURI()));
            var headers = exchange.getResponseHeaders();
            Site.HEADERS.forEach(headers::set);
            headers.set("Content-Type", answer.type());
            if (answer.status() == Guard.UNAUTHORIZED) {
                headers.set("WWW-Authenticate", "Basic realm=\"Casty\", charset=\"UTF-8\"");
            }
            exchange.sendResponseHeaders(answer.status(), answer.body().length);
            exchange.getResponseBody().write(answer.body());
        }
    }

    @Override
    public void close() {
        server.stop(0);
        executor.close();
    }
}
