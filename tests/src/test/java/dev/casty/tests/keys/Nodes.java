package dev.casty.tests.keys;

import static dev.casty.tests.fixtures.Storage.NODES;

import dev.casty.ActorSystem;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.Simulation;
import dev.casty.tests.fixtures.Storage;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * The simulated nodes, of which a local system has one.
 *
 * @param crash kills each node in turn, and starts it again
 */
record Nodes(IntFunction<ActorSystem> systems, Consumer<Duration> clock, Runnable crash, Starts starts) {
    /** Runs a test with one seed, and with several in a deep build. */
    static void run(Storage storage, Consumer<Nodes> test) {
        Seeds.forEach(Depth.of(1, storage == Storage.FILE ? 20 : 3, 200), seed -> run(storage, seed, test));
    }

    static void run(Storage storage, long seed, Consumer<Nodes> test) {
        storage.simulate(seed, each -> test.accept(of(each)), each -> test.accept(of(each)));
    }

    private static Nodes of(Simulation simulation) {
        var starts = new Starts();
        simulation.provide(Starts.class, starts);
        return new Nodes(_ -> simulation.system(), simulation::advance, simulation::crash, starts);
    }

    private static Nodes of(ClusterSimulation cluster) {
        var starts = new Starts();
        IntStream.range(0, NODES).forEach(each -> cluster.provide(each, Starts.class, starts));
        return new Nodes(cluster::node, cluster::advance, () -> crashInTurn(cluster), starts);
    }

    private static void crashInTurn(ClusterSimulation cluster) {
        for (int node = 0; node < NODES; node++) {
            cluster.kill(node);
            cluster.restart(node);
            cluster.advance(Duration.ofSeconds(3));
        }
    }

    ActorSystem get(int number) {
        return systems.apply(number % NODES);
    }

    void advanceSeconds(int seconds) {
        clock.accept(Duration.ofSeconds(seconds));
    }
}
