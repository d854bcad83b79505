package dev.casty.tests.guarantees.execution;

import dev.casty.ActorSystem;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.tests.guarantees.program.Action;
import dev.casty.tests.guarantees.program.Storage;
import java.time.Duration;
import java.util.Set;
import java.util.function.Consumer;

/** The nodes of a cluster simulation, in virtual time. */
final class SimulatedEnvironment implements ClusterEnvironment {
    private final ClusterSimulation simulation;
    private final boolean shared;

    SimulatedEnvironment(ClusterSimulation simulation, World world) {
        this.simulation = simulation;
        shared = world.program().storage() == Storage.SHARED;
        for (int node = 0; node < Cluster.MAX_NODES_EVER; node++) {
            simulation.provide(node, World.class, world);
        }
    }

    @Override
    public ActorSystem node(int number) {
        return simulation.node(number);
    }

    @Override
    public int size() {
        return simulation.size();
    }

    @Override
    public int join() {
        return simulation.join();
    }

    @Override
    public void kill(int node) {
        simulation.kill(node);
    }

    @Override
    public void leave(int node) {
        simulation.leave(node);
    }

    @Override
    public void restart(int node) {
        simulation.restart(node);
    }

    @Override
    public void pause(int node, boolean on) {
        simulation.pause(node, on);
    }

    @Override
    public void advance(Duration time) {
        simulation.advance(time);
    }

    @Override
    public void memoryBudget(long bytes) {
        simulation.memoryBudget(bytes);
    }

    @Override
    public void startSchedules() {
        simulation.startSchedules();
    }

    @Override
    public void moveClock(Duration by) {
        simulation.setClock(by);
    }

    @Override
    public Consumer<Boolean> outage(Action.Inject fault, int node) {
        return switch (fault.fault()) {
            case PARTITION -> on -> partition(node, on);
            case BAD_NETWORK -> this::badNetwork;
            case FULL_DISK -> on -> simulation.fillDisk(node, on);
            case SLOW_DISK -> on -> slowDisk(node, on);
            case DATABASE_OUTAGE -> simulation::stopJournal;
            case LATE_COMMITS -> on -> simulation.holdUpJournal(on ? 0.2 : 0);
            case DATABASE_CUT -> on -> simulation.cutJournal(node, on);
            default -> throw new IllegalArgumentException(fault.fault() + " does not apply to a cluster");
        };
    }

    private void partition(int node, boolean on) {
        if (on) {
            simulation.isolate(node);
        } else {
            simulation.heal();
        }
    }

    private void badNetwork(boolean on) {
        simulation.loss(on ? 0.1 : 0);
        simulation.duplication(on ? 0.1 : 0);
        simulation.delay(Duration.ofNanos(100_000), Duration.ofMillis(on ? 50 : 2));
    }

    private void slowDisk(int node, boolean on) {
        if (shared) {
            simulation.slowJournal(Duration.ofMillis(on ? 3 : 0));
        } else {
            simulation.slowDisk(node, Duration.ZERO, Duration.ofMillis(on ? 40 : 0));
        }
    }

    @Override
    public void backUp(Set<Integer> down, Runnable atThatMoment) {
        atThatMoment.run();
        if (shared) {
            simulation.keepSharedJournal();
        } else {
            down.forEach(simulation::keepJournal);
        }
    }

    @Override
    public void restore(Set<Integer> down, Runnable atThatMoment) {
        if (shared) {
            simulation.restoreSharedJournal();
        } else {
            down.forEach(simulation::restoreJournal);
        }
        atThatMoment.run();
    }
}
