package dev.casty.tests.patience;

import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.DevelopmentCluster;
import java.time.Duration;
import java.util.function.UnaryOperator;

/** Clusters that take no node for dead, and no lease for over, because the machine has much else to do. Not for tests that kill nodes. */
public final class PatientCluster {
    private PatientCluster() {}

    /** Starts so many nodes. */
    public static DevelopmentCluster start(int size) {
        return start(size, UnaryOperator.identity());
    }

    /** The same, with further settings. */
    public static DevelopmentCluster start(int size, UnaryOperator<ClusterConfig.Builder> settings) {
        return DevelopmentCluster.start(
                size,
                config -> settings.apply(config.lease(Duration.ofSeconds(15))
                        .quorumTimeout(Duration.ofSeconds(30))
                        .suspicionMultiplier(50)
                        .askTimeout(Duration.ofMinutes(1))));
    }
}
