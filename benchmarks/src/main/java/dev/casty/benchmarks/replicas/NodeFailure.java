package dev.casty.benchmarks.replicas;

import dev.casty.cluster.ClusterConfig;
import java.time.Duration;

/** The ways in which an actor's node fails, each with its cluster configuration. */
enum NodeFailure {
    KILLED_LOCAL("killed, `ClusterConfig.local()`", Duration.ofMillis(2_500), 1, false) {
        @Override
        ClusterConfig.Builder config() {
            return ClusterConfig.local();
        }
    },
    KILLED("killed, defaults", Duration.ofSeconds(6), 1, false),
    /** Simulates a host that lost power or its network, so connections are neither accepted nor refused. */
    SILENT("silent, defaults", Duration.ofSeconds(12), 2, true);

    private final String title;
    private final Duration maxP99;
    private final int clusters;
    private final boolean silent;

    NodeFailure(String title, Duration maxP99, int clusters, boolean silent) {
        this.title = title;
        this.maxP99 = maxP99;
        this.clusters = clusters;
        this.silent = silent;
    }

    ClusterConfig.Builder config() {
        return ClusterConfig.lan();
    }

    String title() {
        return title;
    }

    /** Returns the target for the p99 failover time. */
    Duration maxP99() {
        return maxP99;
    }

    /** Returns the number of clusters to run concurrently, which is possible because they mostly wait. */
    int clusters() {
        return clusters;
    }

    /** Returns whether the failed host does not even refuse connections. */
    boolean isSilent() {
        return silent;
    }
}
