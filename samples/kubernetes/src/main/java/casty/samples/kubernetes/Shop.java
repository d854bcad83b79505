package casty.samples.kubernetes;

import com.sun.net.httpserver.HttpServer;
import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterSystem;
import dev.casty.cluster.ClusterTls;
import dev.casty.journal.FileJournal;
import dev.casty.postgres.PostgresJournal;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Executors;

/**
 * One pod of the shop, configured by environment variables. If {@code DATABASE} is set to a JDBC URL, the state is stored
 * in that PostgreSQL database, which is all that the pods need. Otherwise it is stored on their disks: {@code HOST} is
 * the name at which other pods reach this one, and {@code SEEDS} lists the addresses of the first pods.
 */
final class Shop {
    static final int HTTP_PORT = 8080;
    /** The time that in-flight requests have to complete when the pod shuts down. */
    static final int LAST_REQUESTS_SECONDS = 5;

    void main() throws IOException {
        // region node
        var config = ClusterConfig.lan().bindHost("0.0.0.0").askTimeout(Duration.ofSeconds(3));
        var database = System.getenv("DATABASE");
        if (database != null) {
            config.journal(PostgresJournal.at(database));
        } else {
            var certificates = Path.of("/certificates");
            config.journal(FileJournal.at(Path.of("/data/journal")))
                    .advertisedHost(System.getenv("HOST"))
                    .seeds(System.getenv("SEEDS"))
                    .tls(new ClusterTls(
                            certificates.resolve("tls.crt"),
                            certificates.resolve("tls.key"),
                            certificates.resolve("ca.crt")));
            var zone = System.getenv("ZONE");
            if (zone != null && !zone.isEmpty()) {
                config.zone(zone);
            }
        }
        var system = ClusterSystem.start(config.build());
        // endregion node
        var server = HttpServer.create(new InetSocketAddress(HTTP_PORT), 0);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        Pages.open(server, system);
        server.start();
        // region stop
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            server.stop(LAST_REQUESTS_SECONDS);
            system.close();
        }));
        // endregion stop
    }
}
