package dev.casty.tests.patience;

import dev.casty.AskException;
import dev.casty.cluster.ClusterSystem;
import dev.casty.testkit.ClusterSimulation;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/** Polling in virtual time, and other shorthands for tests in a {@link ClusterSimulation}. */
public final class SimulatedClusters {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private SimulatedClusters() {}

    /** Returns all nodes, including those that were killed or have left. */
    public static List<ClusterSystem> nodes(ClusterSimulation cluster) {
        return IntStream.range(0, cluster.size()).mapToObj(cluster::node).toList();
    }

    /** Advances virtual time until the assertions hold. After a minute, throws their last failure. */
    public static void eventually(ClusterSimulation cluster, Runnable assertions) {
        eventually(cluster, AssertionError.class, assertions);
    }

    /** Like {@link #eventually(ClusterSimulation, Runnable)}, but also retries if an ask fails, as during a failover. */
    public static void eventuallyAnswered(ClusterSimulation cluster, Runnable assertions) {
        eventually(cluster, AskException.class, assertions);
    }

    /** Like {@link #eventually(ClusterSimulation, Runnable)}, but also retries after an exception of the given type. */
    public static void eventually(ClusterSimulation cluster, Class<? extends Throwable> ignored, Runnable assertions) {
        var deadline = cluster.now().plus(TIMEOUT);
        while (true) {
            try {
                assertions.run();
                return;
            } catch (AssertionError | RuntimeException e) {
                boolean retriable = e instanceof AssertionError || ignored.isInstance(e);
                if (!retriable || cluster.now().compareTo(deadline) >= 0) {
                    throw e;
                }
            }
            cluster.advance(POLL_INTERVAL);
        }
    }
}
