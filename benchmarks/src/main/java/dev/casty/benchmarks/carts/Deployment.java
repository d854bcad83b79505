package dev.casty.benchmarks.carts;

import dev.casty.benchmarks.fork.Database;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/**
 * The storage and addresses of one subject, which all its JVMs receive as arguments.
 *
 * @param url the JDBC URL of the subject's schema
 * @param folder the folder for file journals
 * @param ports the cluster port of each node
 */
public record Deployment(CartSubject subject, String url, Path folder, List<Integer> ports) {
    /** The address that all nodes listen on. */
    public static final String HOST = "127.0.0.1";

    /** Creates empty storage in the database and inside {@code parent}. */
    public static Deployment create(CartSubject subject, Database database, Path parent)
            throws IOException, SQLException {
        var url = database.newSchema() + "&" + DistantDatabase.URL_PARAMETER;
        if (subject == CartSubject.PEKKO) {
            PekkoCarts.createTables(url);
        } else if (!subject.hasActors()) {
            SqlCarts.createTable(url);
        }
        // Below the ephemeral range, so that no connection is assigned a node's port while that node is down.
        var ports = ThreadLocalRandom.current()
                .ints(100, 20_000, 30_000)
                .distinct()
                .filter(Deployment::isFree)
                .limit(subject.nodes())
                .boxed()
                .toList();
        return new Deployment(subject, url, Files.createTempDirectory(parent, subject.id()), ports);
    }

    private static boolean isFree(int port) {
        try (var socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (IOException inUse) {
            return false;
        }
    }

    /** Parses the result of {@link #toArguments}. */
    public static Deployment parse(String... arguments) {
        var ports = Arrays.stream(arguments).skip(3).map(Integer::valueOf).toList();
        return new Deployment(CartSubject.valueOf(arguments[0]), arguments[1], Path.of(arguments[2]), ports);
    }

    /** Returns the command-line arguments that pass this deployment to a fork. */
    public List<String> toArguments() {
        return Stream.concat(Stream.of(subject, url, folder), ports.stream())
                .map(Object::toString)
                .toList();
    }

    /** Starts a node in this JVM. Blocks until it has served a read, so all nodes must start concurrently. */
    public CartNode start(int node) throws InterruptedException, SQLException {
        CartNode started = switch (subject) {
            case TRANSACTION, TRANSACTION_INSTANCES, UPSERT -> new SqlCarts(url, subject == CartSubject.UPSERT);
            case CASTY -> CastyCarts.local(url);
            case CASTY_CLUSTER -> CastyCarts.withSharedJournal(this, node);
            case CASTY_REPLICAS -> CastyCarts.withReplicas(this, node);
            case PEKKO -> new PekkoCarts(this, node);
        };
        started.count(new CartId(Lookup.BY_KEY, "probe"));
        return started;
    }
}
