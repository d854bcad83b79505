package dev.casty.tests.streams;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.casty.ActorSystem;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.stream.Emitted;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.EventProbe;
import dev.casty.testkit.Simulation;
import dev.casty.tests.fixtures.Storage;
import java.time.Duration;
import java.util.concurrent.Flow;
import java.util.function.Consumer;

/** Three simulated nodes, or one process that stands for all of them. */
sealed interface Nodes {
    int COUNT = Storage.NODES;

    /** Runs a test with a few seeds. A quick build skips the clusters. */
    static void run(Storage storage, Consumer<Nodes> test) {
        assumeTrue(storage == Storage.FILE || Depth.hasSlowTests(), "a cluster is slow to simulate");
        run(storage, Depth.of(1, storage == Storage.FILE ? 5 : 1, 50), test);
    }

    static void run(Storage storage, int seeds, Consumer<Nodes> test) {
        Seeds.forEach(
                seeds,
                seed -> storage.simulate(
                        seed, each -> test.accept(new Single(each)), each -> test.accept(new Cluster(each))));
    }

    long seed();

    ActorSystem get(int number);

    <E> EventProbe<E> follow(Flow.Publisher<Emitted<E>> events);

    <T> void provide(Class<T> type, T value);

    void advance(Duration time);

    /** Stops a node and starts it again; in a cluster, late enough for a failover. */
    void bounce(int number, boolean isGraceful);

    record Single(Simulation simulation) implements Nodes {
        @Override
        public long seed() {
            return simulation.seed();
        }

        @Override
        public ActorSystem get(int number) {
            return simulation.system();
        }

        @Override
        public <E> EventProbe<E> follow(Flow.Publisher<Emitted<E>> events) {
            return simulation.follow(events);
        }

        @Override
        public <T> void provide(Class<T> type, T value) {
            simulation.provide(type, value);
        }

        @Override
        public void advance(Duration time) {
            simulation.advance(time);
        }

        @Override
        public void bounce(int number, boolean isGraceful) {
            simulation.runPartly();
            if (isGraceful) {
                simulation.restart();
            } else {
                simulation.crash();
            }
        }
    }

    record Cluster(ClusterSimulation cluster) implements Nodes {
        @Override
        public long seed() {
            return cluster.seed();
        }

        @Override
        public ActorSystem get(int number) {
            return cluster.node(number);
        }

        @Override
        public <E> EventProbe<E> follow(Flow.Publisher<Emitted<E>> events) {
            return cluster.follow(events);
        }

        @Override
        public <T> void provide(Class<T> type, T value) {
            for (int node = 0; node < COUNT; node++) {
                cluster.provide(node, type, value);
            }
        }

        @Override
        public void advance(Duration time) {
            cluster.advance(time);
        }

        @Override
        public void bounce(int number, boolean isGraceful) {
            if (isGraceful) {
                cluster.leave(number);
            } else {
                cluster.kill(number);
            }
            cluster.advance(Duration.ofSeconds(5));
            cluster.restart(number);
        }
    }
}
