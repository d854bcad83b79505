package dev.casty.testkit;

import dev.casty.ActorRef;
import dev.casty.ActorSpec;
import dev.casty.ActorSystem;
import dev.casty.Provisions;
import dev.casty.SystemEvent;
import dev.casty.journal.FileJournal;
import dev.casty.journal.Journal;
import dev.casty.runtime.host.Seams;
import dev.casty.runtime.host.SystemConfig;
import dev.casty.runtime.system.LocalSystem;
import dev.casty.telemetry.SystemListener;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An actor system in virtual time, with every choice made by a seed: which actor runs next, how many messages it
 * handles in one turn, when a due timer fires. The same seed gives the same run, so a failing run can be repeated.
 *
 * <p>Nothing happens by itself: the test drives. Actors run while the test waits in an {@code ask}, calls {@link
 * #advance} or {@link #runUntilIdle}, expects something, or closes the system. Time moves only when no actor can go on without that.
 * Handlers may block in an ask, and others run meanwhile, as on real threads.
 *
 * <p>Only the thread that made the simulation, and its actors, may use it. A real wait, such as {@code Thread.sleep} or
 * a lock that another actor holds, stops the whole simulation.
 */
public final class Simulation implements AutoCloseable {
    private static final Duration ASK_TIMEOUT = Duration.ofSeconds(5);

    private final Run run;
    private final SimulationScheduler scheduler;
    private final VirtualClock clock;
    private final LateProvisions provisions = new LateProvisions();
    private final SplittableRandom random;
    private final Chance chance;
    private final @Nullable SimulatedDisk disk;
    private final Cast cast;
    private final Happenings events;
    private SimulatedProcess process;
    private ActorSystem system;

    Simulation(Run run, @Nullable Journal journal) {
        if (journal instanceof FileJournal) {
            throw new IllegalArgumentException(
                    journal + " writes in real time, for which a simulation does not wait: give it a"
                            + " MemoryJournal, which a second simulation may open after the first, as a restart does");
        }
        this.run = run;
        random = new SplittableRandom(run.seed());
        scheduler = run.begin(random.split());
        clock = new VirtualClock(scheduler);
        disk = journal == null ? null : new SimulatedDisk(scheduler, journal);
        var driver = new SimulationDriver(scheduler);
        cast = new Cast(driver);
        events = new Happenings(driver);
        process = new SimulatedProcess(scheduler);
        system = start();
        chance = new Chance(random.split(), run.decisions());
    }

    private ActorSystem start() {
        var seams =
                new Seams(clock, process, new SimulatedDispatcher(scheduler, process), process::call, random.split());
        var listeners = new ArrayList<SystemListener>(run.witnesses(""));
        listeners.add(events);
        return LocalSystem.start(
                new SystemConfig(
                        "simulation-" + seed(),
                        ASK_TIMEOUT,
                        disk,
                        listeners,
                        Provisions.none().with(provisions)),
                seams);
    }

    /** Makes a simulation that the current thread drives. */
    public static Simulation seeded(long seed) {
        return new Simulation(Run.untold(seed), null);
    }

    /**
     * Makes a simulation with durable actors, like {@link #seeded(long)}. Their state is in this journal, which must
     * give its receipts in the same way each time.
     *
     * @throws IllegalArgumentException if it is a {@code FileJournal}; use a {@code MemoryJournal}
     */
    public static Simulation seeded(long seed, Journal journal) {
        return new Simulation(Run.untold(seed), Objects.requireNonNull(journal, "journal"));
    }

    /**
     * Runs a test in a simulation, on a virtual thread, which is faster than on the caller's.
     *
     * @throws AssertionError if the test throws; it names the seed, and its cause is what was thrown
     */
    public static void run(long seed, Consumer<Simulation> test) {
        run(seed, null, test);
    }

    /**
     * Runs as {@link #run(long, Consumer)} does, with the journal of {@link #seeded(long, Journal)}, if there is one.
     */
    public static void run(long seed, @Nullable Journal journal, Consumer<Simulation> test) {
        var run = Run.untold(seed);
        WatchedTest.play(run, "simulation-" + seed, () -> {
            try (var simulation = new Simulation(run, journal)) {
                test.accept(simulation);
            }
        });
    }

    /** The seed of this run. */
    public long seed() {
        return run.seed();
    }

    /** The system. Its name contains the seed. After a {@link #crash} or a {@link #restart} it is another one. */
    public ActorSystem system() {
        return system;
    }

    /** Gives a value, such as a fake, to the actors that are made from now on. As {@link ActorSystem.Builder#provide(Class, Object)}. */
    public <T> Simulation provide(Class<T> type, T value) {
        return provide(type, "", value);
    }

    /** As {@link #provide(Class, Object)}, for one of several values of a type: to parameters with {@code @Provided(name)}. */
    public <T> Simulation provide(Class<T> type, String name, T value) {
        provisions.add(type, name, value);
        return this;
    }

    /** Gets or makes an actor of the {@link #system()}. */
    public <R extends ActorRef> R actor(String name, ActorSpec<R> spec) {
        return system.actor(name, spec);
    }

    // ---- time

    /** The virtual time since the beginning. */
    public Duration now() {
        return Duration.ofNanos(scheduler.now());
    }

    /**
     * Lets this much virtual time pass, with everything that falls into it.
     *
     * @param time not negative
     */
    public void advance(Duration time) {
        if (time.isNegative()) {
            throw new IllegalArgumentException("time passes forwards only, not by " + time);
        }
        scheduler.driveUntil(scheduler.now() + time.toNanos());
    }

    /**
     * Sets the time of day, as people and time servers do: forward, or back if {@code by} is negative. Reminders go by it. Timers and time-outs don't, nor does {@link #now}.
     */
    public void setClock(Duration by) {
        clock.set(by.toMillis());
    }

    /** Lets everything happen that needs no time to pass. */
    public void runUntilIdle() {
        scheduler.driveUntil(scheduler.now());
    }

    /**
     * Lets some of what can happen now happen, as much as the seed says, and leaves actors in the midst of their work. A {@link #crash} hits
     * them there.
     */
    public void runPartly() {
        scheduler.driveForAWhile();
    }

    /**
     * Lets time pass until a stage is done, and returns what it brings. For futures that depend on actors.
     *
     * @throws java.util.concurrent.CompletionException if it fails
     */
    public <T extends @Nullable Object> T await(CompletionStage<T> stage) {
        return cast.await(stage);
    }

    /** The number of steps so far. It is equal for equal runs. */
    public long steps() {
        return scheduler.steps();
    }

    // ---- who plays, and what is expected

    /** Makes a recipient for messages of this type, which the test then expects. */
    public <M> Probe<M> probe(Class<M> type) {
        return cast.probe(type, system);
    }

    /**
     * Makes an actor that the test plays. An actor that looks for one of this name finds it.
     *
     * @param ref the ref class that is generated for the actor, such as {@code BankRef.class}
     */
    public <R extends ActorRef> Fake<R> fake(String name, Class<R> ref) {
        return cast.fake(name, ref, system);
    }

    /** The failures, restarts, dead letters and other events since the beginning, to be expected. */
    public Inbox<SystemEvent> events() {
        return events;
    }

    /** Choices that the seed makes for the test. */
    public Chance chance() {
        return chance;
    }

    // ---- faults

    /**
     * Kills the process of the system, and starts another one with the same journal. Handlers stay where they are, and what was not
     * written is gone. Refs of the old system lead nowhere; fakes and probes go on.
     */
    public void crash() {
        run.note("the process is killed, and another one starts");
        process.kill();
        if (disk != null) {
            disk.crash();
        }
        startAgain();
    }

    /** Closes the system in order, and starts another one with the same journal, as a new release does. */
    public void restart() {
        run.note("the system is closed, and another one starts");
        system.close();
        startAgain();
    }

    private void startAgain() {
        process = new SimulatedProcess(scheduler);
        system = start();
        cast.enter(system);
    }

    /**
     * Lets the disk be full from now on, or have room again. A full one refuses what is to be written.
     *
     * @throws IllegalStateException if the simulation has no journal
     */
    public void fillDisk(boolean full) {
        run.note(full ? "the disk is full" : "the disk has room again");
        disk().full(full);
    }

    /**
     * Lets each entry take a time between these two until it is on disk, from now on. A {@link #crash} loses those that are not.
     *
     * @throws IllegalStateException if the simulation has no journal
     */
    public void slowDisk(Duration least, Duration most) {
        disk().slow(least.toNanos(), most.toNanos());
    }

    private SimulatedDisk disk() {
        if (disk == null) {
            throw new IllegalStateException("this simulation has no journal: make it with a MemoryJournal");
        }
        return disk;
    }

    /** Closes the system in virtual time, and ends the threads of the simulation. */
    @Override
    public void close() {
        if (!scheduler.hasFailed()) {
            system.close();
        }
        scheduler.end();
    }
}
