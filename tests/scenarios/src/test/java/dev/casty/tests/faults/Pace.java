package dev.casty.tests.faults;

import dev.casty.cluster.ClusterConfig;
import java.time.Duration;

/** The configuration preset that determines how quickly nodes detect failures. */
public enum Pace {
    LOCAL(ClusterConfig.local()),
    LAN(ClusterConfig.lan());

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
        var found = period().multipliedBy(4L * nodes);
        int longest = nodes > 4 ? 3 : 1;
        return found.plus(suspicion().multipliedBy((long) longest << Math.min(3, falsePositives)))
                .plusSeconds(3);
    }
}
