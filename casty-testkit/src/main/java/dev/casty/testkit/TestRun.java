package dev.casty.testkit;

import dev.casty.ActorSystem;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.run.MonitoredTestRunner;
import dev.casty.testkit.run.SimulationRun;
import dev.casty.testkit.run.Watchdog;
import dev.casty.testkit.scheduler.StallError;
import dev.casty.testkit.seeds.Decisions;
import dev.casty.testkit.seeds.Seed;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.function.Executable;

/**
 * One run of a {@link CastyTest}, whose simulation is created when a parameter first needs it. This class is not part
 * of the API.
 *
 * @hidden
 *
 * @since 0.1.0
 */
@SuppressWarnings({"exports", "InvalidBlockTag"}) // javadoc accepts @hidden on a class
public final class TestRun {
    private static final Set<Class<?>> TYPES =
            Set.of(Simulation.class, ClusterSimulation.class, ActorSystem.class, Chance.class);

    private final SimulationRun run;
    private final CastyTest settings;
    private @Nullable Simulation simulation;
    private @Nullable ClusterSimulation cluster;
    private volatile boolean isInCall;

    /** Creates a run that makes the given decisions, and records a trace if requested. */
    public TestRun(Seed seed, Decisions decisions, boolean isTraced, CastyTest settings) {
        run = SimulationRun.observed(seed.number(), decisions, isTraced);
        this.settings = settings;
    }

    /** Returns whether {@link #parameter} supports the type. */
    public static boolean provides(Class<?> type) {
        return TYPES.contains(type);
    }

    /** Returns the argument for a parameter of the given type. */
    public Object parameter(Class<?> type) {
        if (type == ClusterSimulation.class) {
            return cluster();
        }
        if (type == Chance.class) {
            return cluster == null ? simulation().chance() : cluster.chance();
        }
        return type == Simulation.class ? simulation() : simulation().system();
    }

    private Simulation simulation() {
        if (cluster != null) {
            throw bothSimulations();
        }
        if (simulation == null) {
            simulation = new Simulation(run, new MemoryJournal());
        }
        return simulation;
    }

    private ClusterSimulation cluster() {
        if (simulation != null) {
            throw bothSimulations();
        }
        if (cluster == null) {
            cluster = ClusterSimulation.started(run, settings.nodes(), settings.sharedJournal());
        }
        return cluster;
    }

    private static IllegalStateException bothSimulations() {
        return new IllegalStateException("a test and its lifecycle methods must use either a ClusterSimulation or a"
                + " Simulation, not both. An ActorSystem parameter implies a Simulation, and so does a Chance parameter"
                + " unless it follows the ClusterSimulation");
    }

    /** Runs a whole test on a new virtual thread, closes the simulation, and throws the run's first failure. */
    public void runAndClose(String threadName, Executable test) throws Throwable {
        MonitoredTestRunner.runMonitored(run, threadName, () -> {
            run.driveFromHere(false);
            try {
                test.execute();
            } catch (Throwable e) {
                throw closeAfter(causeOf(e));
            }
            closeSimulation();
        });
    }

    private Throwable closeAfter(Throwable failure) {
        try {
            closeSimulation();
        } catch (RuntimeException | AssertionError e) {
            if (e != failure) {
                failure.addSuppressed(e);
            }
        }
        return failure;
    }

    /** Calls the test method on the current thread. */
    public void callTestMethod(Executable method) throws Throwable {
        call(method, Watchdog.Scope.CALLER_AND_ACTORS);
    }

    /** Calls a lifecycle method on the current thread. It may block in real time, for example to start a container. */
    public void callLifecycleMethod(Executable method) throws Throwable {
        call(method, Watchdog.Scope.ACTORS);
    }

    private void call(Executable method, Watchdog.Scope scope) throws Throwable {
        takeOver(true);
        isInCall = true;
        var watchdog = Watchdog.start(run, scope);
        try {
            method.execute();
        } finally {
            watchdog.stop();
            isInCall = false;
        }
    }

    /** Closes the simulation on the current thread, and throws its failure if it has one. */
    public void close() {
        takeOver(false);
        var watchdog = Watchdog.start(run, Watchdog.Scope.ACTORS);
        try {
            closeSimulation();
        } finally {
            watchdog.stop();
        }
    }

    /** After a timeout, JUnit continues without waiting for a method that it has started on a separate thread. */
    private void takeOver(boolean isInterruptible) {
        if (isInCall) {
            run.abandon(StallError.interrupted());
        }
        run.driveFromHere(isInterruptible);
    }

    private void closeSimulation() {
        if (simulation != null) {
            simulation.close();
        }
        if (cluster != null) {
            cluster.close();
        }
        var failure = run.failure();
        if (failure != null) {
            throw failure;
        }
    }

    /** Returns the simulation's own failure, which explains the test's, or {@code thrown} if it has none. */
    public Throwable causeOf(Throwable thrown) {
        return Objects.requireNonNullElse(run.failure(), thrown);
    }

    /** Returns whether the run has stalled or was interrupted, in which case it should not be repeated. */
    public boolean isAbandoned() {
        return run.isAbandoned();
    }

    /** Returns the formatted trace, which is empty unless the run is traced. */
    public String trace() {
        return run.trace().format();
    }

    /** Returns the nondeterministic calls in the classes of the run's actors. */
    public List<String> blindSpots() {
        return run.trace().nondeterministicCalls();
    }
}
