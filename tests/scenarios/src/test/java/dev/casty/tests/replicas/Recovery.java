package dev.casty.tests.replicas;

import dev.casty.cluster.ClusterSystem;
import dev.casty.testkit.ClusterSimulation;
import java.time.Duration;

/**
 * Waits, like a careful operator, until a cluster has repaired the loss of a node or disk and can tolerate the next
 * one.
 */
public final class Recovery {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    /** The metrics of a node may be a few seconds old. */
    private static final int STABLE_POLLS = 5;

    private static final int MAX_POLLS = 300;

    private Recovery() {}

    /**
     * Advances time until all nodes are ready, the given number of founders is alive, and no replica is missing. All
     * nodes must be running.
     *
     * @throws AssertionError if the cluster has not recovered after several minutes
     */
    public static void await(ClusterSimulation cluster, int founders) {
        int good = 0;
        for (int poll = 0; good < STABLE_POLLS; poll++) {
            if (poll == MAX_POLLS) {
                throw new AssertionError("the cluster does not recover: " + describe(cluster));
            }
            cluster.advance(POLL_INTERVAL);
            restartOutdated(cluster);
            good = hasRecovered(cluster, founders) ? good + 1 : 0;
        }
    }

    /** A node with a stale disk doesn't participate until its operator restarts it. */
    private static void restartOutdated(ClusterSimulation cluster) {
        for (int node = 0; node < cluster.size(); node++) {
            if (!cluster.node(node).health().live()) {
                cluster.kill(node);
                cluster.restart(node);
            }
        }
    }

    private static boolean hasRecovered(ClusterSimulation cluster, int founders) {
        for (int node = 0; node < cluster.size(); node++) {
            var system = cluster.node(node);
            if (!system.health().ready()
                    || figure(system, "casty.cluster.founders") != founders
                    || missingCopies(system) != 0) {
                return false;
            }
        }
        return true;
    }

    /** Returns the number of missing replicas that a node's metrics report. */
    static int missingCopies(ClusterSystem system) {
        return figure(system, "casty.cluster.copies.missing");
    }

    private static int figure(ClusterSystem system, String name) {
        return system.figures().stream()
                .filter(each -> each.measure().name().equals(name))
                .mapToInt(each -> (int) each.value())
                .sum();
    }

    private static String describe(ClusterSimulation cluster) {
        var text = new StringBuilder();
        for (int node = 0; node < cluster.size(); node++) {
            var system = cluster.node(node);
            text.append("\nnode ")
                    .append(node)
                    .append(" sees ")
                    .append(figure(system, "casty.cluster.founders"))
                    .append(" founders and misses ")
                    .append(missingCopies(system))
                    .append(" copies; its members are ")
                    .append(system.members())
                    .append("; ")
                    .append(system.health());
        }
        return text.toString();
    }
}
