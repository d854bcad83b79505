package dev.casty.tests.workflows;

import dev.casty.ActorSystem;
import dev.casty.testkit.ClusterSimulation;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** Three simulated nodes, with replicas or a shared journal. */
final class Cluster implements Deployment {
    static final int NODES = 3;

    private static final Duration ROLLOUT_PAUSE = Duration.ofSeconds(5);

    private final ClusterSimulation simulation;
    private final boolean isShared;
    private final Duration commit;
    private final Set<Integer> down = new TreeSet<>();
    private Runnable repair = () -> {};

    Cluster(ClusterSimulation simulation, Script script) {
        this.simulation = simulation;
        isShared = script.topology() == Script.Topology.SHARED_JOURNAL;
        commit = Duration.ofMillis(script.diskMillis());
        forEachNode(node -> simulation.slowDisk(node, Duration.ZERO, commit));
    }

    @Override
    public List<ActorSystem> nodes() {
        return IntStream.range(0, NODES)
                .filter(each -> !down.contains(each))
                .<ActorSystem>mapToObj(simulation::node)
                .toList();
    }

    @Override
    public Duration now() {
        return simulation.now();
    }

    @Override
    public void advance(Duration time) {
        simulation.advance(time);
    }

    @Override
    public <T> void provide(Class<T> type, T value) {
        forEachNode(node -> simulation.provide(node, type, value));
    }

    @Override
    public void inject(Script.Inject inject) {
        heal();
        int node = inject.node();
        switch (inject.fault()) {
            case NONE -> {}
            case CRASH -> kill(node);
            case RESTART -> {
                simulation.leave(node);
                down.add(node);
            }
            case OUTAGE -> {
                forEachNode(this::kill);
                simulation.advance(OUTAGE);
                heal();
            }
            case STORAGE_FAILURE -> {
                failStorage(node, true);
                repair = () -> failStorage(node, false);
            }
            case SLOW_DISK -> {
                slowDisk(node, true);
                repair = () -> slowDisk(node, false);
            }
            case PARTITION -> {
                simulation.isolate(node);
                repair = simulation::heal;
            }
        }
    }

    @Override
    public void deploy(CompiledRelease release, boolean isGraceful, Runnable onMixed) {
        heal();
        forEachNode(node -> {
            if (!isGraceful) {
                simulation.kill(node);
            }
            simulation.deploy(node, release.release());
            if (node == 0) {
                onMixed.run();
            }
            simulation.advance(ROLLOUT_PAUSE);
        });
    }

    private void kill(int node) {
        simulation.kill(node);
        down.add(node);
    }

    private void failStorage(int node, boolean on) {
        if (isShared) {
            simulation.stopJournal(on);
        } else {
            simulation.fillDisk(node, on);
        }
    }

    private void slowDisk(int node, boolean on) {
        if (isShared) {
            simulation.holdUpJournal(on ? 0.05 : 0);
        } else {
            simulation.slowDisk(node, Duration.ZERO, on ? SLOW_COMMIT : commit);
        }
    }

    private void heal() {
        repair.run();
        repair = () -> {};
        down.forEach(simulation::restart);
        down.clear();
    }

    private static void forEachNode(IntConsumer action) {
        IntStream.range(0, NODES).forEach(action);
    }
}
