package dev.casty.tests.guarantees.execution;

import dev.casty.journal.Journal;
import dev.casty.journal.MemoryJournal;
import dev.casty.journal.OpenJournal;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.SharedMemoryJournal;
import dev.casty.testkit.Simulation;
import dev.casty.testkit.SimulationInternals;
import dev.casty.tests.fixtures.SynchronousFileJournal;
import dev.casty.tests.guarantees.oracle.Kind;
import dev.casty.tests.guarantees.oracle.Oracle;
import dev.casty.tests.guarantees.program.Action;
import dev.casty.tests.guarantees.program.Command;
import dev.casty.tests.guarantees.program.Program;
import dev.casty.tests.guarantees.program.Release;
import dev.casty.tests.guarantees.program.Storage;
import dev.casty.tests.guarantees.release.ReleaseLoader;
import dev.casty.tests.guarantees.release.Style;
import dev.casty.tests.guarantees.trace.Observation;
import dev.casty.tests.guarantees.trace.Observation.Effect;
import dev.casty.tests.guarantees.trace.Observation.Healed;
import dev.casty.tests.guarantees.trace.Observation.Leftover;
import dev.casty.tests.guarantees.trace.Observation.Probing;
import dev.casty.tests.guarantees.trace.Observation.Tombstone;
import dev.casty.tests.guarantees.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Runs a program in four phases.
 *
 * <ol>
 *   <li>It plays the program's requests and faults.
 *   <li>It leaves the system alone, to see whether effects complete without help.
 *   <li>It unblocks and reads all actors until every effect has an outcome.
 *   <li>On a single node, it deletes all actors to see whether the journal becomes empty.
 * </ol>
 *
 * <p>The second and third phases end as soon as the oracle is waiting for nothing, so a correct run is short.
 */
public final class Runner {
    /** Long enough for idle channels to be closed. A cluster gets half of it, because its virtual time is expensive. */
    private static final long MIN_QUIET_MILLIS = 25_000;

    private static final long MAX_PAUSE_MILLIS = 60_000;
    private static final long MAX_PROBING_MILLIS = Duration.ofHours(2).toMillis();
    private static final long CLEANUP_MILLIS = Duration.ofHours(1)
            .plusMinutes(Program.RETENTION_MINUTES + Program.CLOCK_JUMP_MINUTES)
            .toMillis();

    private final Deployment deployment;
    private final Recorder recorder;
    private final Application application;
    private final Timeline timeline;
    private final Prober prober;
    private final Drivers drivers;
    private final World world;
    private final Set<Kind> kinds;

    private Runner(Deployment deployment, World world, Set<Kind> kinds) {
        this(deployment, world, kinds, new SalesTable.InMemory());
    }

    private Runner(Deployment deployment, World world, Set<Kind> kinds, SalesTable report) {
        this.deployment = deployment;
        this.kinds = kinds;
        this.world = world;
        recorder = world.recorder();
        application = new Application(deployment, world);
        drivers = Drivers.of(deployment, world, report);
        timeline = new Timeline(deployment, application, drivers, world);
        prober = new Prober(deployment, application, recorder);
    }

    /**
     * Runs a program, and waits as long as it takes to decide about the given kinds of violation.
     *
     * @throws AssertionError if the simulation fails, for example in a livelock
     */
    public static Trace run(Program program, Set<Kind> kinds) {
        return run(program, kinds, _ -> {});
    }

    /** Like {@link #run(Program, Set)}, and passes the journal of a single node to a task before each of its starts. */
    public static Trace run(Program program, Set<Kind> kinds, Consumer<OpenJournal> atEachStart) {
        return run(program, kinds, Style.ORIGINAL, new JournalObserver() {
            @Override
            public void opened(OpenJournal journal) {
                atEachStart.accept(journal);
            }
        });
    }

    /** Like {@link #run(Program, Set)}, with the actors in the given style. */
    public static Trace run(Program program, Set<Kind> kinds, Style style, JournalObserver observer) {
        compileReleases(program, style);
        // Simulated threads are virtual. Any other thread belongs to a system that another test has left running.
        try (var log = new LogRecorder(Thread::isVirtual)) {
            return ReleaseLoader.of(Release.FIRST, program.retryLimit(), style)
                    .as(() -> program.storage().isCluster()
                            ? inCluster(program, kinds, style, log, observer)
                            : inOneProcess(program, kinds, style, log, observer));
        }
    }

    private static Trace inCluster(
            Program program, Set<Kind> kinds, Style style, LogRecorder log, JournalObserver observer) {
        var trace = new AtomicReference<Trace>();
        var journals = new ArrayList<Journal>();
        Consumer<ClusterSimulation> test = simulation -> {
            var recorder = new Recorder(program, () -> simulation.now().toMillis());
            var world = new World(
                    program, style, recorder, (delay, task) -> SimulationInternals.schedule(simulation, delay, task));
            log.recordTo(recorder);
            trace.set(new Runner(new Cluster(new SimulatedEnvironment(simulation, world), world), world, kinds).run());
            journals.addAll(SimulationInternals.journals(simulation));
        };
        if (program.storage() == Storage.SHARED) {
            ClusterSimulation.runWithSharedJournal(program.seed(), Cluster.NODES, test);
        } else {
            ClusterSimulation.run(program.seed(), Cluster.NODES, test);
        }
        journals.forEach(observer::ended);
        return trace.get();
    }

    private static Trace inOneProcess(
            Program program, Set<Kind> kinds, Style style, LogRecorder log, JournalObserver observer) {
        var trace = new AtomicReference<Trace>();
        var journal = new RestorableJournal(
                program.storage() == Storage.FILE ? SynchronousFileJournal::new : MemoryJournal::new, observer);
        var database = new SharedMemoryJournal();
        Simulation.run(program.seed(), program.storage() == Storage.DATABASE ? database : journal, simulation -> {
            var recorder = new Recorder(program, () -> simulation.now().toMillis());
            var world = new World(
                    program, style, recorder, (delay, task) -> SimulationInternals.schedule(simulation, delay, task));
            log.recordTo(recorder);
            trace.set(new Runner(new SingleNode(simulation, journal, world), world, kinds).run());
        });
        if (program.storage() == Storage.DATABASE) {
            observer.ended(database);
        }
        return trace.get();
    }

    /** Runs a program on PostgreSQL, in real time. The environment must be unused. */
    public static Trace run(Program program, Set<Kind> kinds, PostgresEnvironment environment) {
        compileReleases(program, Style.ORIGINAL);
        try (var log = new LogRecorder(_ -> true)) {
            var world = new World(
                    program,
                    Style.ORIGINAL,
                    new Recorder(program, environment::millis),
                    (delay, task) -> CompletableFuture.delayedExecutor(delay.toMillis(), TimeUnit.MILLISECONDS)
                            .execute(task));
            log.recordTo(world.recorder());
            world.loader(Release.FIRST).run(() -> environment.start(world));
            return new Runner(new Cluster(environment, world), world, kinds, environment.createSalesTable()).run();
        }
    }

    /** Compiling during the run would look like a stall, and a compile error like a violation of every program. */
    private static void compileReleases(Program program, Style style) {
        for (var action : program.actions()) {
            if (action instanceof Action.Deploy deploy) {
                ReleaseLoader.of(deploy.release(), program.retryLimit(), style);
            }
        }
    }

    private Trace run() {
        timeline.play();
        waitQuietly();
        probe();
        var trace = recorder.trace();
        var audits = new ArrayList<Observation>(drivers.pool().audit(trace));
        audits.addAll(drivers.subscriptions().audit(trace));
        var audited = withStorageAudits(trace);
        audits.addAll(drivers.schedules().audit(trace));
        return audited.with(audits);
    }

    private Trace withStorageAudits(Trace trace) {
        var audits = new ArrayList<Observation>(drivers.shop().audit(trace));
        audits.addAll(drivers.bank().audit(trace));
        audits.addAll(drivers.floods().audit());
        if (!audits.isEmpty()) {
            // The audit takes time and may restart the node, so the workers' leftovers are not checked.
            return trace.with(audits);
        }
        boolean checksLeftovers = Stream.of(Kind.RECORD_REMAINS, Kind.READ_LEAVES_RECORD, Kind.LARGE_VALUE_REMAINS)
                .anyMatch(kinds::contains);
        return checksLeftovers && !world.program().isSerial() && Oracle.expectsEmptyJournal(trace)
                ? withLeftovers(trace)
                : trace;
    }

    private void waitQuietly() {
        // A cluster forgets a non-durable actor when all nodes crash.
        application.gateway(application.node(0));
        world.repairHandlers();
        recorder.add(new Healed(recorder.now()));
        deployment.advance(deployment.nodes().size() == 1 ? MIN_QUIET_MILLIS : MIN_QUIET_MILLIS / 2);
        for (long pause = 5_000;
                Oracle.expectsProgress(recorder.trace(), kinds);
                pause = Math.min(2 * pause, MAX_PAUSE_MILLIS)) {
            deployment.advance(pause);
        }
    }

    private void probe() {
        recorder.add(new Probing(recorder.now()));
        long end = now() + MAX_PROBING_MILLIS;
        for (long pause = 500; now() < end; pause = Math.min(2 * pause, MAX_PAUSE_MILLIS)) {
            prober.unblock(recorder.trace());
            deployment.advance(pause);
            prober.read(recorder.trace());
            if (Oracle.hasSettled(recorder.trace(), kinds)) {
                return;
            }
        }
        throw new RunawayException("effects were still being handled after " + MAX_PROBING_MILLIS + " ms");
    }

    /** Adds only the leftovers to the trace: the deletions come after the snapshots that the oracle relies on. */
    private Trace withLeftovers(Trace trace) {
        if (!awaitStoredCompletions(trace) || !prober.deleteAll(trace)) {
            return trace;
        }
        deployment.advance(MAX_PAUSE_MILLIS);
        if (handlersCreatedEffectsSince(trace)) {
            return trace; // a watcher has reacted to a deletion, and may have created a deleted actor again
        }
        var observations = new ArrayList<>(trace.observations());
        var tombstones = records();
        tombstones.forEach((actor, bytes) -> observations.add(new Tombstone(recorder.now(), actor, bytes)));
        if (!tombstones.isEmpty()) {
            deployment.advance(CLEANUP_MILLIS);
            records().keySet().forEach(actor -> observations.add(new Leftover(recorder.now(), actor)));
        }
        return new Trace(trace.program(), observations, trace.end());
    }

    private boolean handlersCreatedEffectsSince(Trace earlier) {
        return recorder.trace().all(Effect.class).stream()
                .anyMatch(each -> each.id() > earlier.end().id() && each.origin() != 0 && !each.isReminder());
    }

    /**
     * A tombstone includes the effects whose completion is not stored yet, and large ones would look like retained
     * values. Returns false if a reminder that was backing off has created effects meanwhile, which the trace lacks.
     */
    private boolean awaitStoredCompletions(Trace trace) {
        if (trace.all(Effect.class).stream()
                .anyMatch(each -> Command.kilobytes(each.command().body()) > 0)) {
            deployment.advance(MAX_PAUSE_MILLIS);
        }
        return !handlersCreatedEffectsSince(trace);
    }

    /** Returns the size of each actor's record, except for the actors that are never deleted. */
    private Map<String, Integer> records() {
        var sizes = new TreeMap<String, Integer>();
        deployment.storedBytes().orElse(Map.of()).forEach((path, bytes) -> sizes.put(EventRecorder.name(path), bytes));
        sizes.remove(Program.RELAY);
        sizes.keySet().removeIf(each -> each.startsWith(Program.SHOP) || each.startsWith("casty.schedule"));
        return sizes;
    }

    private long now() {
        return recorder.now().millis();
    }
}
