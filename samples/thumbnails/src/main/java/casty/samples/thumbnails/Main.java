package casty.samples.thumbnails;

import com.sun.net.httpserver.HttpServer;
import dev.casty.ActorSystem;
import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterSystem;
import dev.casty.journal.FileJournal;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.concurrent.Executors;

/**
 * Starts one node. The arguments are its kind and its cluster port. The environment variable {@code SEEDS} lists the
 * first main nodes, and {@code HTTP_PORT} is the port on which a client serves.
 */
final class Main {
    private static final String SEEDS =
            System.getenv().getOrDefault("SEEDS", "127.0.0.1:7401,127.0.0.1:7402,127.0.0.1:7403");
    private static final String HTTP_PORT = System.getenv().getOrDefault("HTTP_PORT", "8080");

    void main(String[] args) throws IOException, InterruptedException {
        if (args.length != 2) {
            throw new IllegalArgumentException("the arguments must be a kind and a port, as in: main 7401");
        }
        var kind = args[0];
        int port = Integer.parseInt(args[1]);
        var system = ClusterSystem.start(configOf(kind, port));
        Runtime.getRuntime().addShutdownHook(new Thread(system::close));
        if (kind.equals("client")) {
            serve(system);
        }
        IO.println("The " + kind + " node " + system.address() + " has started");
        Thread.currentThread().join();
    }

    private static ClusterConfig configOf(String kind, int port) {
        // region kinds
        var config = ClusterConfig.local().port(port).seeds(SEEDS);
        switch (kind) {
            case "main" -> config.journal(FileJournal.at(Path.of("thumbnails-data", "node-" + port)));
            case "worker" -> config.roles("worker");
            case "client" -> config.client();
            default -> throw new IllegalArgumentException("the kind must be main, worker or client, but was " + kind);
        }
        // endregion kinds
        return config.build();
    }

    private static void serve(ActorSystem system) throws IOException {
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(HTTP_PORT));
        var server = HttpServer.create(address, 0);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/", new Routes(system));
        server.start();
    }
}
