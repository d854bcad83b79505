package dev.casty.tests.keys;

import dev.casty.ActorSystem;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.Simulation;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Runs one test on each kind of storage. */
enum Storage {
    LOCAL,
    REPLICAS,
    SHARED;

    private static final int NODES = 3;

    /**
     * The simulated nodes, of which a local system has one.
     *
     * @param crash kills each node in turn, and starts it again
     */
    record Nodes(IntFunction<ActorSystem> systems, Consumer<Duration> clock, Runnable crash, Starts starts) {
        ActorSystem get(int number) {
            return systems.apply(number % NODES);
        }

        void advanceSeconds(int seconds) {
            clock.accept(Duration.ofSeconds(seconds));
        }
    }

    /** Runs the test with one seed, and with several in a deep build. */
    void run(Consumer<Nodes> test) {
        Seeds.forEach(Depth.of(1, this == LOCAL ? 20 : 3, 200), seed -> run(seed, test));
    }

    void run(long seed, Consumer<Nodes> test) {
        var starts = new Starts();
        Consumer<ClusterSimulation> inCluster = cluster -> {
            IntStream.range(0, NODES).forEach(each -> cluster.provide(each, Starts.class, starts));
            test.accept(new Nodes(cluster::node, cluster::advance, () -> crashInTurn(cluster), starts));
        };
        switch (this) {
            case LOCAL ->
                Simulation.run(seed, new MemoryJournal(), simulation -> {
                    simulation.provide(Starts.class, starts);
                    test.accept(new Nodes(any -> simulation.system(), simulation::advance, simulation::crash, starts));
                });
            case REPLICAS -> ClusterSimulation.run(seed, NODES, inCluster);
            case SHARED -> ClusterSimulation.runWithSharedJournal(seed, NODES, inCluster);
        }
    }

    private static void crashInTurn(ClusterSimulation cluster) {
        for (int node = 0; node < NODES; node++) {
            cluster.kill(node);
            cluster.restart(node);
            cluster.advance(Duration.ofSeconds(3));
        }
    }
}
