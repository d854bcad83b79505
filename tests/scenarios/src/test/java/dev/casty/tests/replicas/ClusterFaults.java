package dev.casty.tests.replicas;

import dev.casty.testkit.ClusterSimulation;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;

/**
 * Injects random faults into a simulated cluster: one-way and two-way partitions, pauses, kills, leaves, joins and
 * restarts.
 */
final class ClusterFaults {
    private static final int MAX_NODES = 5;

    private final ClusterSimulation cluster;
    private final SplittableRandom random;
    private final TreeSet<Integer> down = new TreeSet<>();

    ClusterFaults(ClusterSimulation cluster, SplittableRandom random) {
        this.cluster = cluster;
        this.random = random;
    }

    /** Injects or ends a random fault, or does nothing. */
    void next() {
        int node = random.nextInt(cluster.size());
        switch (random.nextInt(12)) {
            case 0 -> cluster.isolate(node);
            case 1 -> cluster.cut(node, random.nextInt(cluster.size()));
            case 2 -> cluster.pause(node, true);
            case 3 -> {
                if (down.isEmpty()) {
                    cluster.kill(node);
                    down.add(node);
                }
            }
            case 4 -> {
                if (down.isEmpty()) {
                    healAndResume();
                    cluster.leave(node);
                    down.add(node);
                }
            }
            case 5 -> {
                if (cluster.size() < MAX_NODES) {
                    healAndResume();
                    cluster.join();
                }
            }
            case 6 -> {
                healAndResume();
                List.copyOf(down).forEach(this::restart);
            }
            case 7, 8 -> healAndResume();
            default -> {}
        }
    }

    private void healAndResume() {
        cluster.heal();
        for (int node = 0; node < cluster.size(); node++) {
            cluster.pause(node, false);
        }
    }

    private void restart(int node) {
        cluster.restart(node);
        down.remove(node);
    }

    /** Ends all faults. */
    void end() {
        healAndResume();
        List.copyOf(down).forEach(this::restart);
    }

    /** Returns a random node that has neither been killed nor left. */
    int anyNode() {
        int node;
        do {
            node = random.nextInt(cluster.size());
        } while (down.contains(node));
        return node;
    }
}
