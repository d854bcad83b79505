package dev.casty.testkit;

import dev.casty.ActorRef;
import dev.casty.ActorSpec;
import dev.casty.ActorSystem;
import dev.casty.LimitOverride;
import dev.casty.Provisions;
import dev.casty.SystemEvent;
import dev.casty.journal.FileJournal;
import dev.casty.journal.Journal;
import dev.casty.journal.MemoryJournal;
import dev.casty.runtime.actor.host.SystemConfig;
import dev.casty.runtime.system.LocalSystem;
import dev.casty.schedule.Cron;
import dev.casty.stream.Emitted;
import dev.casty.telemetry.SystemListener;
import dev.casty.testkit.run.MonitoredTestRunner;
import dev.casty.testkit.run.SimulationRun;
import dev.casty.testkit.scheduler.SimulatedProcess;
import dev.casty.testkit.scheduler.SimulationScheduler;
import dev.casty.testkit.scheduler.VirtualClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A deterministic simulation of an actor system in virtual time. A seed determines every scheduling decision: which
 * actor runs next, how many messages it handles in one turn, and when a due timer fires. The same seed produces the
 * same run. In a JUnit test, use {@link CastyTest} to get an instance.
 *
 * <p>The test drives the simulation. Actors run only while the test waits in an {@code ask}, expects a message, calls a
 * method such as {@link #advance}, {@link #runUntilIdle} or {@link #await}, or closes the system. Virtual time advances
 * only when no actor can make progress. Other actors run while a handler blocks in an ask. The default ask timeout is 5
 * s of virtual time.
 *
 * <p>A spec with a {@link dev.casty.cluster.ClusterScope} runs as a local actor, and is passivated as its scope
 * specifies. Its messages are not serialized, it has no fencing token, and a singleton is not restarted automatically.
 * Use a {@link ClusterSimulation} to test those.
 *
 * <p>Only the thread that created the simulation and the simulation's own actors may use it. A handler that blocks in
 * real time, for example in {@code Thread.sleep} or on a lock that another actor holds, stalls the whole simulation.
 *
 * @since 0.1.0
 */
public final class Simulation implements AutoCloseable {
    private static final long COMMIT_NANOS = 1_000_000;
    private static final Duration ASK_TIMEOUT = Duration.ofSeconds(5);

    private final SimulationRun run;
    final SimulationScheduler scheduler;
    private final VirtualClock clock;
    private final MutableProvider provisions = new MutableProvider();
    private final Map<String, LimitOverride> limits = new TreeMap<>();
    private final Map<String, Cron> schedules = new TreeMap<>();
    private final Map<String, Integer> poolSizes = new TreeMap<>();
    private final ScheduleSelection startedSchedules = new ScheduleSelection();
    private final SplittableRandom random;
    private final Chance chance;
    private final @Nullable SimulatedDisk disk;
    private final FakeRegistry fakes;
    private final EventInbox events;
    private SimulatedProcess process;
    private OptionalLong memoryBudget = OptionalLong.empty();
    private @Nullable Release release;
    private LocalSystem system;

    Simulation(SimulationRun run, @Nullable Journal journal) {
        if (journal instanceof FileJournal) {
            throw new IllegalArgumentException(
                    journal + " writes in real time, which a simulation can't wait for: use a MemoryJournal. To"
                            + " test a restart, open it again in a second simulation");
        }
        this.run = run;
        random = new SplittableRandom(run.seed());
        scheduler = run.start(random.split());
        clock = new VirtualClock(scheduler);
        disk = journal == null ? null : new SimulatedDisk(scheduler, journal);
        fakes = new FakeRegistry(scheduler);
        events = new EventInbox(scheduler);
        process = new SimulatedProcess(scheduler);
        system = start();
        chance = new Chance(random.split(), run.decisions());
    }

    private LocalSystem start() {
        var platform = process.platform(clock, random.split());
        var listeners = new ArrayList<SystemListener>(run.traceListeners(""));
        listeners.add(events);
        return LocalSystem.start(
                new SystemConfig(
                        "simulation-" + seed(),
                        ASK_TIMEOUT,
                        disk == null ? null : disk.forSingleProcess(),
                        listeners,
                        Provisions.none().with(provisions),
                        false,
                        SystemConfig.DEFAULT_SHUTDOWN_TIMEOUT,
                        List.copyOf(limits.values()),
                        memoryBudget,
                        new TreeMap<>(schedules),
                        new TreeMap<>(poolSizes)),
                platform,
                new SingleNodeScopes());
    }

    /** Creates a simulation without a journal, driven by the current thread. The caller must close it. */
    public static Simulation seeded(long seed) {
        return new Simulation(SimulationRun.untraced(seed), null);
    }

    /**
     * Creates a simulation like {@link #seeded(long)}, with a journal for durable actors. The journal must complete its
     * writes deterministically, as a {@code MemoryJournal} does.
     *
     * @throws IllegalArgumentException if the journal is a {@code FileJournal}, which writes in real time
     */
    public static Simulation seeded(long seed, Journal journal) {
        return new Simulation(SimulationRun.untraced(seed), Objects.requireNonNull(journal, "journal"));
    }

    /**
     * Runs a test in a new simulation without a journal, and closes the simulation afterwards. The test runs on a
     * virtual thread, and this method blocks until it has finished.
     *
     * @throws AssertionError if the test throws. The message names the seed, and the cause is the original exception
     */
    public static void run(long seed, Consumer<Simulation> test) {
        run(seed, null, test);
    }

    /**
     * Runs a test like {@link #run(long, Consumer)}, with a journal for durable actors.
     *
     * @param journal a journal as described for {@link #seeded(long, Journal)}, or null for none
     */
    public static void run(long seed, @Nullable Journal journal, Consumer<Simulation> test) {
        var run = SimulationRun.untraced(seed);
        MonitoredTestRunner.runWithSeed(run, "simulation-" + seed, () -> {
            try (var simulation = new Simulation(run, journal)) {
                test.accept(simulation);
            }
        });
    }

    /**
     * Runs a scenario once for each of its commits, with a crash just before that commit, and once more with a crash
     * just after it. Each run has a new in-memory journal.
     *
     * @param start sets the scenario going. Commits are counted from its return
     * @param duration the virtual time for which the scenario runs if nothing crashes
     * @param check called when the restarted system has run for that long too
     * @return the number of commits
     * @throws AssertionError if a run fails; the message names the commit
     */
    public static int crashAtEveryCommit(Consumer<Simulation> start, Duration duration, Consumer<Simulation> check) {
        int commits = 0;
        while (crashAt(commits + 1, false, start, duration, check)) {
            crashAt(++commits, true, start, duration, check);
        }
        return commits;
    }

    /** Returns whether the scenario has that many commits. */
    private static boolean crashAt(
            int commit, boolean isStored, Consumer<Simulation> start, Duration duration, Consumer<Simulation> check) {
        var hasCrashed = new AtomicBoolean();
        try {
            run(1, new MemoryJournal(), sim -> {
                var disk = Objects.requireNonNull(sim.disk, "disk");
                disk.setLatency(
                        COMMIT_NANOS, COMMIT_NANOS); // so that start returns before what it has set going is committed
                start.accept(sim);
                disk.stallAt(commit, isStored);
                if (sim.scheduler.driveUntil(sim.scheduler.now() + duration.toNanos(), disk::hasStalled)) {
                    hasCrashed.set(true);
                    sim.crash();
                    sim.advance(duration);
                }
                disk.stallAt(Integer.MAX_VALUE, false);
                check.accept(sim);
            });
        } catch (AssertionError e) {
            throw new AssertionError(
                    (hasCrashed.get()
                                    ? "with a crash " + (isStored ? "after" : "before") + " commit " + commit
                                    : "without a crash")
                            + ": " + e.getMessage(),
                    e);
        }
        return hasCrashed.get();
    }

    /** Returns the seed of this run. */
    public long seed() {
        return run.seed();
    }

    /**
     * Returns the current actor system, whose name contains the seed. {@link #crash} and {@link #restart} replace it
     * with a new instance.
     */
    public ActorSystem system() {
        return system;
    }

    /**
     * Binds a value for dependency injection, like {@link ActorSystem.Builder#provide(Class, Object)}. Actors created
     * after this call receive it in their {@code @Provided} constructor parameters of the given type.
     *
     * @return this simulation
     */
    public <T> Simulation provide(Class<T> type, T value) {
        return provide(type, "", value);
    }

    /**
     * Binds a value like {@link #provide(Class, Object)}, for parameters annotated with {@code @Provided(name)}.
     *
     * @return this simulation
     */
    public <T> Simulation provide(Class<T> type, String name, T value) {
        provisions.add(type, name, value);
        return this;
    }

    /**
     * Overrides the numbers of a {@code @Limit} from now on, like {@link ActorSystem.Builder#limit}. The override
     * survives restarts.
     *
     * @return this simulation
     */
    public Simulation limit(LimitOverride override) {
        limits.put(override.name(), override);
        system.overrideLimit(override);
        return this;
    }

    /**
     * Starts the schedules with these names, or all of them if there are none. A simulation starts none by itself. They
     * continue after a crash or a restart.
     *
     * @throws IllegalArgumentException if no schedule has one of the names
     * @throws IllegalStateException if the simulation has no journal
     */
    public Simulation startSchedules(String... names) {
        startedSchedules.add(List.of(names), List.of(system::startSchedules));
        return this;
    }

    /** Overrides the times of a schedule from now on; see {@link ActorSystem.Builder#schedule}. */
    public Simulation schedule(String name, Cron cron) {
        schedules.put(Objects.requireNonNull(name, "name"), Objects.requireNonNull(cron, "cron"));
        system.overrideSchedule(name, cron);
        return this;
    }

    /** Overrides the size of a pool from now on; see {@link ActorSystem.Builder#poolSize}. */
    public Simulation poolSize(String name, int size) {
        poolSizes.put(name, SystemConfig.checkPoolSize(name, size));
        system.overridePoolSize(name, size);
        return this;
    }

    /**
     * Sets the memory budget from now on, like {@link ActorSystem.Builder#memoryBudget}; it survives restarts. The
     * default is 256 MiB, whatever the size of the heap. With a budget of 1, durable keyed actors are passivated as
     * soon as they are idle.
     *
     * @return this simulation
     * @throws IllegalArgumentException if {@code bytes} is not positive
     */
    public Simulation memoryBudget(long bytes) {
        memoryBudget = OptionalLong.of(SystemConfig.checkMemoryBudget(bytes));
        system.overrideMemoryBudget(bytes);
        return this;
    }

    /** Returns the actor with the given name in the current {@link #system()}, spawning it if necessary. */
    public <R extends ActorRef> R actor(String name, ActorSpec<R> spec) {
        return system.actor(name, spec);
    }

    // ---- time

    /** Returns the virtual time that has elapsed since the simulation started. */
    public Duration now() {
        return Duration.ofNanos(scheduler.now());
    }

    /**
     * Advances virtual time by the given amount, running all actors and timers that become due in that period.
     *
     * @throws IllegalArgumentException if {@code time} is negative
     */
    public void advance(Duration time) {
        if (time.isNegative()) {
            throw new IllegalArgumentException("time must not be negative, but was " + time);
        }
        scheduler.driveUntil(scheduler.now() + time.toNanos());
    }

    /**
     * Shifts the wall clock by the given amount. A negative amount moves it back. Reminders follow the wall clock,
     * whereas timers, timeouts and {@link #now} are unaffected.
     */
    public void setClock(Duration by) {
        clock.shift(by.toMillis());
    }

    /** Runs the actors until all of them are idle or waiting, without advancing virtual time. */
    public void runUntilIdle() {
        scheduler.driveUntil(scheduler.now());
    }

    /**
     * Runs a random number of the steps that are currently possible, without advancing virtual time. The seed chooses
     * the number. This can leave actors in the middle of their work, so that a following {@link #crash} interrupts them
     * at an arbitrary point.
     */
    public void runPartly() {
        scheduler.driveRandomSteps();
    }

    /**
     * Runs the simulation until the stage completes, and returns its result. Use this instead of {@code join()} or
     * {@code get()} for futures that depend on actors, because those methods don't drive the simulation.
     *
     * @throws java.util.concurrent.CompletionException if the stage completes exceptionally
     * @throws AssertionError if the stage doesn't complete within one day of virtual time
     */
    public <T extends @Nullable Object> T await(CompletionStage<T> stage) {
        return fakes.await(stage);
    }

    /** Returns the number of scheduler steps so far, which is the same for identical runs. */
    public long steps() {
        return scheduler.steps();
    }

    // ---- test doubles and assertions

    /** Creates a probe, a recipient that records messages of the given type. */
    public <M> Probe<M> probe(Class<M> type) {
        return fakes.probe(type, system);
    }

    /**
     * Subscribes a probe to an actor's events, as returned by {@code ref.events(after)}. It gets nothing more after a
     * {@link #crash}.
     */
    public <E> EventProbe<E> follow(Flow.Publisher<Emitted<E>> events) {
        return EventProbe.subscribe(scheduler, events);
    }

    /**
     * Creates a fake actor with stubbed replies. Code that looks up an actor by this name gets the fake.
     *
     * @param ref the generated ref class of the actor to replace, such as {@code BankRef.class}
     */
    public <R extends ActorRef> Fake<R> fake(String name, Class<R> ref) {
        return fakes.fake(name, ref, system);
    }

    /** Returns the system events since the simulation started, such as failures, restarts and dead letters. */
    public Inbox<SystemEvent> events() {
        return events;
    }

    /** Returns a source of random choices for the test, determined by the seed. */
    public Chance chance() {
        return chance;
    }

    // ---- faults

    /**
     * Kills the simulated process and starts a new system on the same journal. Running handlers are abandoned, and
     * mailboxes and unwritten changes are lost. Refs from the old system no longer work, so spawn the actors again.
     * Fakes and probes keep working.
     */
    public void crash() {
        run.trace().note("the process is killed, and another one starts");
        process.kill();
        if (disk != null) {
            disk.crash();
        }
        startNewProcess();
    }

    /**
     * Shuts the system down gracefully and starts a new one on the same journal. As after a {@link #crash}, spawn the
     * actors again.
     */
    public void restart() {
        run.trace().note("the system is closed, and another one starts");
        system.close();
        startNewProcess();
    }

    /** Like {@link #restart}, but the new system and its successors run another release of the application. */
    public void deploy(Release next) {
        release = next;
        restart();
    }

    private void startNewProcess() {
        system = (release == null ? Release.current() : release).call(() -> {
            process = new SimulatedProcess(scheduler);
            return start();
        });
        fakes.respawnIn(system);
        startedSchedules.startIn(system::startSchedules);
    }

    /**
     * Simulates a full disk, or frees it again. While the disk is full, journal writes fail with
     * {@link dev.casty.journal.JournalFullException}.
     *
     * @throws IllegalStateException if the simulation has no journal
     */
    public void fillDisk(boolean full) {
        run.trace().note(full ? "the disk is full" : "the disk has room again");
        disk().setFull(full);
    }

    /**
     * Simulates a slow disk: each subsequent journal write takes a virtual time between {@code least} and {@code most},
     * chosen by the seed. Writes complete in order, and a {@link #crash} loses those that are still pending.
     *
     * @throws IllegalStateException if the simulation has no journal
     */
    public void slowDisk(Duration least, Duration most) {
        disk().setLatency(least.toNanos(), most.toNanos());
    }

    private SimulatedDisk disk() {
        if (disk == null) {
            throw new IllegalStateException("this simulation has no journal: create it with a MemoryJournal");
        }
        return disk;
    }

    /** Closes the system in virtual time, and stops the simulation's threads. */
    @Override
    public void close() {
        if (!scheduler.hasFailed()) {
            system.close();
        }
        scheduler.end();
    }
}
