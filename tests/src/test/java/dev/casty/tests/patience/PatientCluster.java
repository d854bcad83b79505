package dev.casty.tests.patience;

import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.DevelopmentCluster;
import java.time.Duration;
import java.util.UUID;
import java.util.function.UnaryOperator;

/**
 * Settings for tests with real nodes. With the {@code local()} preset, a stall of one second costs a node its lease and
 * gets it declared dead, which happens on a busy machine. Tests of logic belong in a {@code ClusterSimulation}.
 */
public final class PatientCluster {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private PatientCluster() {}

    /** Returns the settings of a node on a free port, for tests in which no node fails. */
    public static ClusterConfig.Builder config() {
        return withoutFailures(ClusterConfig.local().port(0));
    }

    /** Starts a cluster for tests in which no node fails. */
    public static DevelopmentCluster start(int size) {
        return start(size, UnaryOperator.identity());
    }

    /** Starts a cluster with settings that override the patient ones. */
    public static DevelopmentCluster start(int size, UnaryOperator<ClusterConfig.Builder> settings) {
        // Nodes keep dialing a dead member, whose port may belong to the node of another test by then.
        var clusterId = UUID.randomUUID().toString();
        return DevelopmentCluster.start(
                size, config -> settings.apply(withoutFailures(config).clusterId(clusterId)));
    }

    /** Starts a cluster that detects a failed node and fails over within a few seconds. */
    public static DevelopmentCluster startForFailover(int size) {
        return start(size, config -> config.lease(Duration.ofSeconds(3)).suspicionMultiplier(10));
    }

    private static ClusterConfig.Builder withoutFailures(ClusterConfig.Builder config) {
        return config.lease(Duration.ofSeconds(15))
                .quorumTimeout(Duration.ofSeconds(30))
                .suspicionMultiplier(50)
                .askTimeout(TIMEOUT);
    }
}
