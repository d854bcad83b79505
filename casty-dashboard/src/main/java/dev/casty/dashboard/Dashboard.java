package dev.casty.dashboard;

import dev.casty.ActorSystem;
import dev.casty.dashboard.web.DashboardServer;
import dev.casty.dashboard.web.ServerSettings;
import dev.casty.dashboard.web.Token;
import java.net.URI;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A web dashboard that shows a system's metrics, actors, their state, pending effects, failures and the cluster. It is
 * read-only unless it has an {@linkplain Builder#operator operator}.
 *
 * <pre>{@code
 * Dashboard.start(system); // http://localhost:7070, or the next free port, which is logged
 * }</pre>
 *
 * <p>In a cluster, start a dashboard on every node and open any one of them.
 *
 * <p>The dashboard runs until it is {@linkplain #close closed}, and doesn't prevent the JVM from exiting. This class is
 * thread-safe.
 *
 * @since 0.1.0
 */
public final class Dashboard implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Dashboard.class);

    private final DashboardServer server;
    private final DashboardPages pages;

    private Dashboard(DashboardServer server, DashboardPages pages) {
        this.server = server;
        this.pages = pages;
    }

    /**
     * Starts a dashboard that accepts only local connections and requires no authentication. It listens on the first
     * free port from 7070, and logs its address.
     *
     * @throws IllegalStateException if all ports from 7070 to 7169 are in use
     */
    public static Dashboard start(ActorSystem system) {
        return builder().start(system);
    }

    /** Returns a builder for a dashboard with a custom bind address, TLS or authentication. */
    public static Builder builder() {
        return new Builder();
    }

    /** Returns the dashboard's URL, such as {@code http://localhost:7070/}. */
    public URI address() {
        return server.address();
    }

    /** Stops the dashboard's server and unregisters its listeners. The actor system keeps running. */
    @Override
    public void close() {
        server.close();
        pages.close();
    }

    /** Configures the bind address, TLS and authentication of a dashboard. Not thread-safe. */
    public static final class Builder {
        private String host = "localhost";
        private int port = ServerSettings.FIRST_FREE_PORT;
        private @Nullable Path certificate;
        private @Nullable Path key;
        private @Nullable Token token;
        private Operators operators = Operators.none();

        private Builder() {}

        /**
         * Sets the bind address. The default is {@code localhost} with the first free port from 7070. An address other
         * than a loopback address requires both {@link #tls} and a {@link #token}.
         *
         * @param host a host name or IP address of this machine, or {@code "0.0.0.0"} for all interfaces
         * @param port the port, or 0 for any free port
         * @throws IllegalArgumentException if the port is not between 0 and 65535
         */
        public Builder bind(String host, int port) {
            if (port < 0 || port > 65_535) {
                throw new IllegalArgumentException("port must be between 0 and 65535, but was " + port);
            }
            this.host = Objects.requireNonNull(host, "host");
            this.port = port;
            return this;
        }

        /**
         * Serves the dashboard over HTTPS instead of HTTP. The files are read once, when the dashboard starts.
         *
         * @param certificate a PEM file with the server's certificate, followed by any intermediate certificates
         * @param key a PEM file with the private key in PKCS #8 format, which must not be password-protected. If it
         *     belongs to another certificate, the dashboard starts, but every handshake fails
         */
        public Builder tls(Path certificate, Path key) {
            this.certificate = Objects.requireNonNull(certificate, "certificate");
            this.key = Objects.requireNonNull(key, "key");
            return this;
        }

        /**
         * Requires every request to carry this token. In a browser, enter it as the password, with any user name. Other
         * clients send it in an {@code Authorization: Bearer} header.
         *
         * @param token a secret of at least 16 characters; surrounding whitespace is ignored
         * @throws IllegalArgumentException if the token is too short
         */
        public Builder token(String token) {
            this.token = new Token(token);
            return this;
        }

        /**
         * Enables repairs, such as resending a dead letter, for the holder of a token. Call it once for each operator.
         * An operator's token also grants read access, but the one passed to {@link #token} doesn't permit repairs.
         *
         * @throws IllegalArgumentException as {@link Operators#withToken} does
         */
        public Builder operator(String name, String token) {
            operators = operators.withToken(name, token);
            return this;
        }

        /**
         * Starts a dashboard for the given system, and logs its address.
         *
         * @throws IllegalStateException if the bind address is not a loopback address and TLS or the token is missing,
         *     or if the port can't be bound
         * @throws IllegalArgumentException if the host can't be resolved, or the certificate or its key can't be read
         */
        public Dashboard start(ActorSystem system) {
            if (token != null && operators.access().accepts(token)) {
                LOG.warn("The dashboard's token is also an operator's, so every reader may make repairs. Use different"
                        + " tokens");
            }
            var settings = new ServerSettings(host, port, certificate, key, token);
            var pages = DashboardPages.of(system, operators);
            try {
                var dashboard = new Dashboard(DashboardServer.start(settings, pages.router()), pages);
                LOG.info("The dashboard of {} is at {}", system.name(), dashboard.address());
                return dashboard;
            } catch (RuntimeException | Error e) {
                pages.close();
                throw e;
            }
        }
    }
}
