package dev.casty.testkit.run;

import dev.casty.telemetry.SystemListener;
import dev.casty.testkit.scheduler.SimulationScheduler;
import dev.casty.testkit.scheduler.StallError;
import dev.casty.testkit.seeds.DecisionMask;
import dev.casty.testkit.seeds.Decisions;
import dev.casty.testkit.trace.Trace;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** The state of one simulation run: its seed, random decisions, scheduler and trace. */
public final class SimulationRun {
    /** Whether the run has a trace listener, and whether that listener records anything. */
    private enum Tracing {
        NONE,
        DISCARDING,
        RECORDING
    }

    private final long seed;
    private final Decisions decisions;
    private final Tracing tracing;
    /** Volatile because the watchdog reads it. */
    private volatile @Nullable SimulationScheduler scheduler;

    private volatile @Nullable StallError abandonedWith;
    private @Nullable Trace trace;

    private SimulationRun(long seed, Decisions decisions, Tracing tracing) {
        this.seed = seed;
        this.decisions = decisions;
        this.tracing = tracing;
    }

    /** Creates a run without a listener. */
    public static SimulationRun untraced(long seed) {
        return new SimulationRun(seed, new Decisions(DecisionMask.ALL), Tracing.NONE);
    }

    /** Creates a run with a listener, so that it has the same schedule whether or not it records a trace. */
    public static SimulationRun observed(long seed, Decisions decisions, boolean isTraced) {
        return new SimulationRun(seed, decisions, isTraced ? Tracing.RECORDING : Tracing.DISCARDING);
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

    /** Creates the run's scheduler and trace. */
    public SimulationScheduler start(SplittableRandom random) {
        var created = new SimulationScheduler(random, decisions);
        scheduler = created;
        if (tracing != Tracing.NONE) {
            trace = new Trace(created::now, tracing == Tracing.RECORDING);
        }
        return created;
    }

    /** Returns null if the simulation hasn't started. */
    @Nullable
    public SimulationScheduler scheduler() {
        return scheduler;
    }

    /** Returns the trace listeners for one system. {@code place} is appended to its actors' paths in the trace. */
    public List<SystemListener> traceListeners(String nodeSuffix) {
        return trace == null ? List.of() : List.of(trace.recorder(nodeSuffix));
    }

    /** Adds an event that occurs outside any actor system, such as an injected fault, to the trace. */
    public void note(String text) {
        if (trace != null) {
            trace.note(text);
        }
    }

    /** Returns the formatted trace, which is empty if the simulation hasn't started. */
    public String formatTrace() {
        return trace == null ? "" : trace.format();
    }

    /** Describes the nondeterministic calls in the classes of the run's actors. */
    public List<String> nondeterministicCalls() {
        return trace == null ? List.of() : trace.nondeterministicCalls();
    }
}
