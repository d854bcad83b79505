package dev.casty.testkit;

import dev.casty.cluster.ClusterConfig;
import dev.casty.testkit.ClusterStorage.Kind;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Gives Casty's own tests the parts of {@link ClusterSimulation} that are not public. */
public final class SimulationInternals {
    private SimulationInternals() {}

    /** Runs a simulation with the timeouts and limits of a preset. */
    public static void run(
            long seed,
            int size,
            boolean sharesJournal,
            Supplier<ClusterConfig.Builder> preset,
            Consumer<ClusterSimulation> test) {
        var kind = sharesJournal ? Kind.SHARED_JOURNAL : Kind.OWN_JOURNALS;
        ClusterSimulation.runWithPreset(seed, size, kind, preset, test);
    }

    /** Sets the newest wire protocol of a node from its next start on. The node may be added later. */
    public static void limitProtocol(ClusterSimulation simulation, int node, int version) {
        simulation.limitProtocol(node, version);
    }

    /** Runs a task that may block on another simulated thread. */
    public static CompletableFuture<Void> runAsync(ClusterSimulation simulation, Runnable task) {
        return simulation.runAsync(task);
    }
}
