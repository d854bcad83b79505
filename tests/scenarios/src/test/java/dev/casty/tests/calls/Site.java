package dev.casty.tests.calls;

import dev.casty.ActorRef;
import dev.casty.ActorSpec;
import dev.casty.ActorSystem;
import dev.casty.cluster.ClusterScope;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.Simulation;
import dev.casty.tests.fixtures.Storage;
import java.time.Duration;
import java.util.function.Consumer;

/** A simulated deployment on one kind of storage, whose nodes can be killed. */
interface Site {
    int NODES = Storage.NODES;

    /** Spawns or finds an actor through a node that is running. */
    <R extends ActorRef> R actor(String name, ActorSpec<R> spec);

    /** Returns the system of a node that is running. */
    ActorSystem system();

    void advance(Duration time);

    /** Kills a node. A single node restarts at once, and a cluster's node when the next one is killed. */
    void crash(int choice);

    static void run(Storage storage, long seed, Consumer<Site> test) {
        storage.simulate(seed, each -> test.accept(new Single(each)), each -> test.accept(new Clustered(each)));
    }

    record Single(Simulation simulation) implements Site {
        public Single {
            simulation.slowDisk(Duration.ofMillis(1), Duration.ofMillis(8));
        }

        @Override
        public <R extends ActorRef> R actor(String name, ActorSpec<R> spec) {
            return simulation.actor(name, spec);
        }

        @Override
        public ActorSystem system() {
            return simulation.system();
        }

        @Override
        public void advance(Duration time) {
            simulation.advance(time);
        }

        @Override
        public void crash(int choice) {
            simulation.crash();
        }
    }

    final class Clustered implements Site {
        final ClusterSimulation simulation;
        private int down = -1;

        Clustered(ClusterSimulation simulation) {
            this.simulation = simulation;
        }

        @Override
        public <R extends ActorRef> R actor(String name, ActorSpec<R> spec) {
            return system().actor(name, spec.scope(ClusterScope.replicas(NODES)));
        }

        @Override
        public ActorSystem system() {
            return simulation.node((down + 1) % NODES);
        }

        @Override
        public void advance(Duration time) {
            simulation.advance(time);
        }

        @Override
        public void crash(int choice) {
            if (down >= 0) {
                simulation.restart(down);
                simulation.advance(Duration.ofSeconds(10));
            }
            down = choice % NODES;
            simulation.kill(down);
        }
    }
}
