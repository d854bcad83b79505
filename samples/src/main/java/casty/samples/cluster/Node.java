package casty.samples.cluster;

import dev.casty.AskException;
import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterSystem;
import dev.casty.dashboard.Dashboard;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;

/** A cluster node that reads page names from standard input and visits each page. */
final class Node {
    /** The arguments are the addresses of seed nodes. The first node has none. */
    void main(String[] seeds) throws IOException {
        // region node
        var config = ClusterConfig.local().port(0).seeds(seeds).build();
        try (var system = ClusterSystem.start(config)) {
            system.onMemberEvent(event -> IO.println(event.kind() + " " + event.member()));
            if (System.getenv("DASHBOARD") != null) {
                System.err.println(system.nodeId() + " is shown at "
                        + Dashboard.start(system).address());
            }
            IO.println("READY " + system.address());
            var names = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
            for (var name = names.readLine(); name != null; name = names.readLine()) {
                visit(system, name);
            }
        }
        // endregion node
    }

    // region visit
    private static void visit(ClusterSystem system, String name) {
        PageRef page = PageRef.of(system, name);
        try {
            var visited = page.ask(new Page.Visit("ada"));
            IO.println("VISITED " + visited.nodeId() + " " + visited.visits());
        } catch (AskException e) {
            IO.println("FAILED " + e.getMessage());
        }
    }
    // endregion visit
}
