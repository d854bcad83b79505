package dev.casty.tests.replicas;

import dev.casty.testkit.ClusterSimulation;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;

/**
 * Injects random faults into a simulated cluster: one-way and two-way partitions, pauses, kills, leaves, joins and
 * restarts.
 */
final class Disturbances {
    private static final int MOST_NODES = 5;

    private final ClusterSimulation cluster;
    private final SplittableRandom random;
    private final TreeSet<Integer> away = new TreeSet<>();

    Disturbances(ClusterSimulation cluster, SplittableRandom random) {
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
                if (away.isEmpty()) {
                    cluster.kill(node);
                    away.add(node);
                }
            }
            case 4 -> {
                if (away.isEmpty()) {
                    calm();
                    cluster.leave(node);
                    away.add(node);
                }
            }
            case 5 -> {
                if (cluster.size() < MOST_NODES) {
                    calm();
                    cluster.join();
                }
            }
            case 6 -> {
                calm();
                List.copyOf(away).forEach(this::bringBack);
            }
            case 7, 8 -> calm();
            default -> {}
        }
    }

    private void calm() {
        cluster.heal();
        for (int node = 0; node < cluster.size(); node++) {
            cluster.pause(node, false);
        }
    }

    private void bringBack(int node) {
        cluster.restart(node);
        away.remove(node);
    }

    /** Ends all faults. */
    void end() {
        calm();
        List.copyOf(away).forEach(this::bringBack);
    }

    /** Returns a random node that has neither been killed nor left. */
    int anyNode() {
        int node;
        do {
            node = random.nextInt(cluster.size());
        } while (away.contains(node));
        return node;
    }
}
