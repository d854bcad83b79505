package casty.samples.cluster;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** Starts a cluster of three processes, kills one, and shows its actor restarting on another node. */
final class Main {
    void main() throws IOException, InterruptedException {
        try (var first = NodeProcess.start();
                var second = NodeProcess.start(first.address());
                var third = NodeProcess.start(second.address())) {
            var nodes = List.of(first.address(), second.address(), third.address());
            IO.println("node 2 joined: " + first.await("JOINED").equals(second.address()));
            IO.println("node 3 joined: " + first.await("JOINED").equals(third.address()));

            var page = pageOn(third, first);
            IO.println("a page on node 3, visited from node 1: " + visits(first.visit(page)));
            IO.println("the same page, visited from node 2: " + visits(second.visit(page)));

            third.kill();
            IO.println(
                    "node 3 is killed; node 1 notices: " + first.await("FAILED").equals(third.address()));
            var visited = first.visit(page);
            IO.println("the page is on another node: " + (nodes.indexOf(visited[0]) < 2));
            IO.println("and starts with empty state: " + visits(visited));
            if (System.getenv("DASHBOARD") != null) {
                System.err.println("The nodes go on until you press Enter.");
                System.in.read();
            }
        }
    }

    /** Finds a page that is placed on the given node. Placement depends on a hash of the actor's name. */
    private static String pageOn(NodeProcess node, NodeProcess visitor) throws IOException {
        for (var name : IntStream.range(0, 1000).mapToObj(i -> "article-" + i).toList()) {
            if (visitor.visit(name)[0].equals(node.address())) {
                return name;
            }
        }
        throw new IllegalStateException("no page lives on " + node.address() + ", of 1,000");
    }

    private static String visits(String[] visited) {
        return Arrays.asList(visited).getLast() + " visits";
    }
}
