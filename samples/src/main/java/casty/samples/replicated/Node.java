package casty.samples.replicated;

import dev.casty.AskTimeoutException;
import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterSystem;
import dev.casty.cluster.QuorumUnavailableException;
import dev.casty.dashboard.Dashboard;
import dev.casty.journal.FileJournal;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/** A cluster node that reads orders from standard input and sends each to its cart. */
final class Node {
    /** The arguments are the journal directory, this node's port and the addresses of all three nodes. */
    void main(String[] arguments) throws IOException {
        var folder = Path.of(arguments[0]);
        int port = Integer.parseInt(arguments[1]);
        var nodes = List.of(arguments).subList(2, arguments.length).toArray(String[]::new);
        // region node
        var config = ClusterConfig.local()
                .port(port)
                .seeds(nodes)
                .founders(nodes)
                .journal(FileJournal.at(folder))
                .build();
        // endregion node
        try (var system = ClusterSystem.start(config)) {
            if (System.getenv("DASHBOARD") != null) {
                System.err.println(system.nodeId() + " is shown at "
                        + Dashboard.start(system).address());
            }
            IO.println("READY " + system.address());
            var orders = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
            for (var line = orders.readLine(); line != null; line = orders.readLine()) {
                var words = line.split(" ", 3);
                var total = take(system, words[0], new Cart.Order(words[1], Integer.parseInt(words[2])));
                IO.println("TOTAL " + total.nodeId() + " " + total.orders() + " " + total.cents());
            }
        }
    }

    // region take
    private static Cart.Total take(ClusterSystem system, String customer, Cart.Order order) {
        CartRef cart = CartRef.of(system, customer);
        while (true) {
            try {
                return cart.ask(order);
            } catch (QuorumUnavailableException | AskTimeoutException e) {
                // The outcome is unknown, but a retry is safe because the cart ignores duplicate orders.
                System.err.println("asking again: " + e.getMessage());
            }
        }
    }
    // endregion take
}
