package dev.casty.testkit.run;

import dev.casty.telemetry.SystemListener;
import dev.casty.testkit.scheduler.SimulationScheduler;
import dev.casty.testkit.scheduler.StallError;
import dev.casty.testkit.seeds.DecisionMask;
import dev.casty.testkit.seeds.Decisions;
import dev.casty.testkit.trace.Trace;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** The state of one simulation run: its seed, random decisions, scheduler and trace. */
public final class SimulationRun {

    private final long seed;
    private final Decisions decisions;
    private final boolean isObserved;
    private final Trace trace;
    /** Volatile because the watchdog reads it. */
    private volatile @Nullable SimulationScheduler scheduler;

    private volatile @Nullable StallError abandonedWith;

    private SimulationRun(long seed, Decisions decisions, boolean isObserved, boolean isTraced) {
        this.seed = seed;
        this.decisions = decisions;
        this.isObserved = isObserved;
        trace = new Trace(() -> Objects.requireNonNull(scheduler, "scheduler").now(), isTraced);
    }

    /** Creates a run without a listener. */
    public static SimulationRun untraced(long seed) {
        return new SimulationRun(seed, new Decisions(DecisionMask.ALL), /* isObserved= */ false, /* isTraced= */ false);
    }

    /** Creates a run with a listener, so that it has the same schedule whether or not it records a trace. */
    public static SimulationRun observed(long seed, Decisions decisions, boolean isTraced) {
        return new SimulationRun(seed, decisions, /* isObserved= */ true, isTraced);
    }

    public long seed() {
        return seed;
    }

    public Decisions decisions() {
        return decisions;
    }

    /** Makes the current thread the driver of the simulation, if there is one. */
    public void driveFromHere(boolean isInterruptible) {
        var current = scheduler;
        if (current != null && !isAbandoned()) {
            current.driveFromHere(isInterruptible);
        }
    }

    /** Fails the run without waiting for its threads. Safe to call from any thread. */
    public void abandon(StallError reason) {
        if (!isAbandoned()) {
            abandonedWith = reason;
            var current = scheduler;
            if (current != null) {
                current.abandon(reason);
            }
        }
    }

    public boolean isAbandoned() {
        var current = scheduler;
        return abandonedWith != null || (current != null && current.isAbandoned());
    }

    /** Returns the failure that the test kit itself has detected, such as a stall or a fake's assertion error. */
    @Nullable
    public AssertionError failure() {
        var current = scheduler;
        return abandonedWith != null || current == null ? abandonedWith : current.failure();
    }

    /** Creates the run's scheduler. */
    public SimulationScheduler start(SplittableRandom random) {
        var created = new SimulationScheduler(random, decisions);
        scheduler = created;
        return created;
    }

    /** Returns null if the simulation hasn't started. */
    @Nullable
    public SimulationScheduler scheduler() {
        return scheduler;
    }

    /** Returns the trace listeners for one system. {@code nodeSuffix} is appended to its actors' paths. */
    public List<SystemListener> traceListeners(String nodeSuffix) {
        return isObserved ? List.of(trace.recorder(nodeSuffix)) : List.of();
    }

    /** Returns the trace, which is empty until the simulation has started. */
    public Trace trace() {
        return trace;
    }
}
