package dev.casty.tests.streams;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.Simulation;
import java.util.function.Consumer;

/** Runs a test on each kind of storage. */
enum Storage {
    FILE,
    REPLICAS,
    SHARED;

    /** Runs the test with a few seeds. A quick build skips the clusters. */
    void run(Consumer<Nodes> test) {
        assumeTrue(this == FILE || Depth.hasSlowTests(), "a cluster is slow to simulate");
        run(Depth.of(1, this == FILE ? 5 : 1, 50), test);
    }

    void run(int seeds, Consumer<Nodes> test) {
        Seeds.forEach(seeds, seed -> {
            Consumer<ClusterSimulation> inCluster = cluster -> test.accept(new Nodes.Cluster(cluster));
            switch (this) {
                case FILE ->
                    Simulation.run(seed, new MemoryJournal(), simulation -> test.accept(new Nodes.Single(simulation)));
                case REPLICAS -> ClusterSimulation.run(seed, Nodes.COUNT, inCluster);
                case SHARED -> ClusterSimulation.runWithSharedJournal(seed, Nodes.COUNT, inCluster);
            }
        });
    }
}
