package casty.samples.night;

import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterSystem;
import dev.casty.journal.FileJournal;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A node of the shop. */
final class Node {
    private static final int SEGMENT_BYTES = 64 * 1024;

    /** Starts a node with its journal in the given directory. The first three of all nodes are the founders. */
    static ClusterSystem start(Path folder, String address, List<String> all) {
        var config = ClusterConfig.local()
                .port(Integer.parseInt(address.substring(address.lastIndexOf(':') + 1)))
                .seeds(all.toArray(String[]::new))
                .founders(all.subList(0, 3).toArray(String[]::new))
                .lease(Duration.ofSeconds(10))
                .askTimeout(Duration.ofSeconds(30))
                .leaveTimeout(Duration.ofSeconds(1)) // all nodes leave together, so none can take over
                .journal(FileJournal.at(folder).segmentBytes(SEGMENT_BYTES))
                .build();
        return ClusterSystem.start(config);
    }

    /** Runs until it is killed. The arguments are the journal directory, this node's address and all addresses. */
    void main(String[] arguments) throws IOException {
        var all = List.of(arguments).subList(2, arguments.length);
        try (var node = start(Path.of(arguments[0]), arguments[1], all)) {
            IO.println("READY " + node.nodeId());
            System.in.read();
        }
    }
}
