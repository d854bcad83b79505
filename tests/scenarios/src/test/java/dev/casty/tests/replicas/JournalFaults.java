package dev.casty.tests.replicas;

import dev.casty.testkit.ClusterSimulation;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** Injects random faults into a shared journal: outages, partitions from single nodes, and delayed requests. */
final class JournalFaults {
    static final JournalFaults NONE = new JournalFaults(null, new SplittableRandom(0));

    private final @Nullable ClusterSimulation cluster;
    private final SplittableRandom random;

    private JournalFaults(@Nullable ClusterSimulation cluster, SplittableRandom random) {
        this.cluster = cluster;
        this.random = random;
    }

    JournalFaults(ClusterSimulation cluster) {
        this(cluster, new SplittableRandom(~cluster.seed()));
    }

    /** Injects or ends a random fault, or does nothing. */
    void next() {
        if (cluster != null) {
            switch (random.nextInt(12)) {
                case 0 -> cluster.cutJournal(random.nextInt(cluster.size()), true);
                case 1 -> cluster.stopJournal(true);
                case 2 -> cluster.holdUpJournal(0.001);
                case 3, 4, 5, 6 -> end();
                default -> {}
            }
        }
    }

    /** Ends all faults. */
    void end() {
        if (cluster != null) {
            cluster.stopJournal(false);
            cluster.holdUpJournal(0);
            for (int node = 0; node < cluster.size(); node++) {
                cluster.cutJournal(node, false);
            }
        }
    }
}
