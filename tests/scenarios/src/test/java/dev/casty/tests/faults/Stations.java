package dev.casty.tests.faults;

import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.ClusterSystem;
import java.util.ArrayList;
import java.util.List;

/** Names the actors of a run: some that fail over to other nodes, and one that is pinned to each node. */
final class Stations {
    private static final int MOVING_PER_NODE = 2;

    private Stations() {}

    /** Returns the names of the stations that can fail over. */
    static List<String> moving(int nodes) {
        var names = new ArrayList<String>();
        for (int i = 0; i < nodes * MOVING_PER_NODE; i++) {
            names.add("moving-" + i);
        }
        return names;
    }

    /** Returns the name of the station that is pinned to a node. */
    static String pinned(int node) {
        return "post-" + node;
    }

    static boolean isPinned(String station) {
        return station.startsWith("post-");
    }

    static StationRef ref(ClusterSystem system, String name) {
        var scope = isPinned(name) ? ClusterScope.cluster().onThisNode() : ClusterScope.cluster();
        return system.actor(name, StationRef.spec(name).scope(scope));
    }

    /** Returns all names. Use them only after each node has created its pinned station. */
    static List<String> all(int nodes) {
        var names = new ArrayList<>(moving(nodes));
        for (int node = 0; node < nodes; node++) {
            names.add(pinned(node));
        }
        return names;
    }
}
