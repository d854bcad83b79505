package dev.casty.tests.faults.replicas;

import dev.casty.cluster.ClusterSystem;
import dev.casty.journal.FileJournal;
import dev.casty.postgres.PostgresJournal;
import dev.casty.tests.faults.NodeLog;
import dev.casty.tests.faults.Pace;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * The main class of a node with replicated actors. Its clients run continuously, except between the commands
 * {@code HOLD round books}, which pauses them and reads each of the books once more, and {@code GO}.
 */
final class ReplicaNode {
    static final int PORT = 7100;
    /** The node has left the cluster gracefully. */
    static final String LEFT = "LEFT";

    private static final long POLL_MILLIS = 50;

    private ReplicaNode() {}

    /**
     * Takes the process name, the node number, the {@link Pace}, the journal directory or a JDBC URL, the duration of
     * the slow handler, and the hosts of all nodes, which are the founders unless they share a database.
     */
    public static void main(String[] args) throws IOException, InterruptedException {
        var hosts = List.of(args).subList(5, args.length);
        var addresses = hosts.stream().map(each -> each + ":" + PORT).toArray(String[]::new);
        var host = hosts.get(Integer.parseInt(args[1]));
        var builder = Pace.valueOf(args[2])
                .builder()
                .bindHost(host)
                .advertisedHost(host)
                .port(PORT)
                .joinTimeout(Duration.ofSeconds(60))
                .insecure();
        var config = args[3].startsWith("jdbc:")
                ? builder.journal(PostgresJournal.at(args[3]))
                : builder.seeds(addresses).founders(addresses).journal(FileJournal.at(Path.of(args[3])));
        try (var system = ClusterSystem.start(config.build())) {
            while (!system.health().ready()) {
                Thread.sleep(POLL_MILLIS);
            }
            var clients = new Clients(system, args[0], Duration.parse(args[4]));
            NodeLog.write(NodeLog.READY, system.address());
            clients.start();
            executeCommands(clients);
            clients.end();
        }
        NodeLog.write(LEFT);
    }

    private static void executeCommands(Clients clients) throws IOException {
        var in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (var line = in.readLine(); line != null; line = in.readLine()) {
            var words = List.of(line.split(" "));
            switch (words.getFirst()) {
                case "GO" -> clients.go();
                case "HOLD" -> clients.hold(words.get(1), words.subList(2, words.size()));
                default -> NodeLog.write(NodeLog.BROKEN, "told to " + line);
            }
        }
    }
}
