package dev.casty.tests.faults;

import dev.casty.cluster.ClusterConfig;
import java.time.Duration;

/** The configuration preset that determines how quickly nodes detect failures. */
public enum Pace {
    LOCAL(ClusterConfig.local()),
    LAN(ClusterConfig.lan());

    /** The factor by which Lifeguard slows down the probes of a node that gets no responses. */
    private static final int MAX_HEALTH_MULTIPLIER = 9;

    private final ClusterConfig config;

    Pace(ClusterConfig.Builder builder) {
        config = builder.build();
    }

    /** Returns a new builder with this preset. */
    public ClusterConfig.Builder builder() {
        return this == LOCAL ? ClusterConfig.local() : ClusterConfig.lan();
    }

    public Duration period() {
        return config.protocolPeriod();
    }

    /** Returns the minimum suspicion timeout in a small cluster. */
    public Duration suspicion() {
        return period().multipliedBy(config.suspicionMultiplier());
    }

    /**
     * Returns the time after which all peers have declared an unresponsive node dead.
     *
     * @param falsePositives how often the node was falsely declared dead before; each time doubles its timeout
     */
    Duration maxDetectionTime(int nodes, int falsePositives) {
        // A node is probed once in this many periods, or half as often by peers that doubt their own health. The
        // slowest peer then accuses it.
        return period().multipliedBy(4L * nodes).plus(maxSuspicionTime(nodes, falsePositives));
    }

    /** Like {@link #maxDetectionTime}, for a node that reaches no peer. It has to probe each one itself, at its lowest rate. */
    Duration maxDetectionTimeInIsolation(int nodes, int falsePositives) {
        return period().multipliedBy(2L * (nodes - 1) * MAX_HEALTH_MULTIPLIER)
                .plus(maxSuspicionTime(nodes, falsePositives));
    }

    private Duration maxSuspicionTime(int nodes, int falsePositives) {
        int longest = nodes > 4 ? 3 : 1;
        return suspicion()
                .multipliedBy((long) longest << Math.min(3, falsePositives))
                .plusSeconds(3);
    }
}
