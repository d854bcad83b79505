package casty.samples.checkout;

import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterSystem;
import dev.casty.journal.FileJournal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** One node of the shop's three-node cluster. */
final class ShopNode {
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    // region node
    /** Starts a node, and blocks until it has joined the cluster. */
    static ClusterSystem start(Path journal, String address, List<String> all) {
        var nodes = all.toArray(String[]::new);
        return ClusterSystem.start(ClusterConfig.local()
                .port(Integer.parseInt(address.substring(address.lastIndexOf(':') + 1)))
                .seeds(nodes)
                .founders(nodes)
                .joinTimeout(PATIENCE) // the other nodes may be down too
                .journal(FileJournal.at(journal))
                .build());
    }
    // endregion node

    /**
     * The arguments are the journal directory,  the first customer number, this node's address and the
     * addresses of all nodes.
     */
    void main(String[] args) throws InterruptedException {
        IO.println("open");
        try (var system = start(Path.of(args[0]), args[2], List.of(args).subList(3, args.length))) {
            Shop.serve(system, Integer.parseInt(args[1]));
        }
    }
}
