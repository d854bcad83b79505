package dev.casty.tests.workflows;

import dev.casty.ActorSystem;
import dev.casty.testkit.Simulation;
import java.time.Duration;
import java.util.List;

/** One simulated process with a journal of its own. */
final class SingleNode implements Deployment {
    private final Simulation simulation;
    private final Duration commit;

    SingleNode(Simulation simulation, Script script) {
        this.simulation = simulation;
        commit = Duration.ofMillis(script.diskMillis());
        heal();
    }

    @Override
    public List<ActorSystem> nodes() {
        return List.of(simulation.system());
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
        simulation.provide(type, value);
    }

    @Override
    public void inject(Script.Inject inject) {
        heal();
        switch (inject.fault()) {
            case NONE -> {}
            case CRASH, PARTITION -> simulation.crash();
            case RESTART -> simulation.restart();
            case OUTAGE -> {
                simulation.setClock(OUTAGE);
                simulation.crash();
            }
            case STORAGE_FAILURE -> simulation.fillDisk(true);
            case SLOW_DISK -> simulation.slowDisk(commit, SLOW_COMMIT);
        }
    }

    @Override
    public void deploy(CompiledRelease release, boolean isGraceful, Runnable onMixed) {
        heal();
        // A process runs the release of the thread that starts it.
        Thread.currentThread().setContextClassLoader(release.loader());
        if (isGraceful) {
            simulation.restart();
        } else {
            simulation.crash();
        }
    }

    private void heal() {
        simulation.fillDisk(false);
        simulation.slowDisk(Duration.ofMillis(1), commit);
    }
}
