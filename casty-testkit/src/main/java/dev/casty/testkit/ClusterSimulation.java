package dev.casty.testkit;

import dev.casty.ActorRef;
import dev.casty.LimitOverride;
import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterSystem;
import dev.casty.schedule.Cron;
import dev.casty.stream.Emitted;
import dev.casty.testkit.ClusterStorage.Kind;
import dev.casty.testkit.network.SimulatedNetwork;
import dev.casty.testkit.run.MonitoredTestRunner;
import dev.casty.testkit.run.SimulationRun;
import dev.casty.testkit.scheduler.SimulationScheduler;
import dev.casty.testkit.scheduler.VirtualClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A deterministic simulation of a whole cluster in virtual time: the nodes, their actors, and the network between them.
 * The network can drop, duplicate, delay and reorder messages, and can be partitioned. A seed determines every choice,
 * so the same seed reproduces the same run.
 *
 * <p>As in a {@link Simulation}, nothing runs unless the test drives it. Only the thread that created the simulation,
 * and the simulation's actors, may use it.
 *
 * @since 0.1.0
 */
public final class ClusterSimulation implements AutoCloseable {
    private static final Duration STEP = Duration.ofMillis(20);
    private static final Duration BOOTSTRAP_TIMEOUT = Duration.ofSeconds(30);

    private final SimulationRun run;
    final SimulationScheduler scheduler;
    private final VirtualClock clock;
    private final SimulatedNetwork network;
    final ClusterStorage storage;
    final SimulatedNodes nodes;
    private final List<FakeRegistry> fakes = new ArrayList<>();
    private final Chance chance;

    private ClusterSimulation(SimulationRun run, int size, Kind kind) {
        this.run = run;
        // The order of the splits determines what each seed does.
        var random = new SplittableRandom(run.seed());
        scheduler = run.start(random.split());
        clock = new VirtualClock(scheduler);
        network = new SimulatedNetwork(scheduler, random.split(), run.decisions());
        storage = new ClusterStorage(kind, scheduler, random);
        nodes = new SimulatedNodes(run, clock, random, network, storage, size);
        // Not split from random, so that a seed yields the same cluster regardless of the test's own choices.
        chance = new Chance(new SplittableRandom(~run.seed()), run.decisions());
    }

    void startAll(int size) {
        for (int i = 0; i < size; i++) {
            nodes.add();
        }
        await(BOOTSTRAP_TIMEOUT, nodes::haveFormedCluster);
    }

    /** Creates a simulation whose nodes have already formed a cluster. */
    static ClusterSimulation started(SimulationRun run, int size, boolean sharesJournal) {
        var simulation = new ClusterSimulation(run, size, sharesJournal ? Kind.SHARED_JOURNAL : Kind.OWN_JOURNALS);
        simulation.startAll(size);
        return simulation;
    }

    /**
     * Binds a value, such as a fake, for injection into the actors that a node creates from now on. The binding
     * survives restarts of the node.
     *
     * @param number the zero-based node number
     */
    public <T> ClusterSimulation provide(int number, Class<T> type, T value) {
        nodes.provisionsOf(number).add(type, "", value);
        return this;
    }

    /** Overrides the numbers of a {@code @Limit} on all nodes from now on, including those that start later. */
    public ClusterSimulation limit(LimitOverride override) {
        nodes.overrideLimit(override);
        return this;
    }

    /** Like {@link Simulation#startSchedules}, on all nodes, including those that start later. */
    public ClusterSimulation startSchedules(String... names) {
        nodes.startSchedules(List.of(names));
        return this;
    }

    /** Like {@link Simulation#schedule}, on all nodes, including those that start later. */
    public ClusterSimulation schedule(String name, Cron cron) {
        nodes.overrideSchedule(name, cron);
        return this;
    }

    /** Like {@link Simulation#poolSize}, on all nodes, including those that start later. */
    public ClusterSimulation poolSize(String name, int size) {
        nodes.overridePoolSize(name, size);
        return this;
    }

    /**
     * Sets the memory budget of each node from now on, including those that start later. See
     * {@link Simulation#memoryBudget}.
     */
    public ClusterSimulation memoryBudget(long bytes) {
        nodes.overrideMemoryBudget(bytes);
        return this;
    }

    /**
     * Runs a test in a simulation. The nodes have formed a cluster by the time the test starts.
     *
     * @param size the number of nodes
     * @throws AssertionError if the test throws. The message includes the seed, and the cause is the test's exception
     */
    public static void run(long seed, int size, Consumer<ClusterSimulation> test) {
        simulateStarted(seed, size, Kind.OWN_JOURNALS, test);
    }

    /**
     * Like {@link #run}, but all nodes share one journal, as in a database. Each request to the journal has latency,
     * and nodes can be {@linkplain #cutJournal disconnected} from it.
     */
    public static void runWithSharedJournal(long seed, int size, Consumer<ClusterSimulation> test) {
        simulateStarted(seed, size, Kind.SHARED_JOURNAL, test);
    }

    /**
     * Like {@link #run}, but with an external authority (a coordination store) instead of founders.
     * {@link #cutJournal}, {@link #stopJournal} and {@link #holdUpJournal} then apply to the authority.
     */
    public static void runWithAuthority(long seed, int size, Consumer<ClusterSimulation> test) {
        simulateStarted(seed, size, Kind.OWN_JOURNALS_AND_AUTHORITY, test);
    }

    /**
     * Runs a test in a simulation whose nodes are not running yet; the test starts them with {@link #start}. As in a
     * deployment, all nodes have the same configuration, which lists every node as a seed.
     *
     * @param size the number of nodes, 1 to 5
     * @throws AssertionError if the test throws, as for {@link #run}
     */
    public static void runFromNothing(long seed, int size, Consumer<ClusterSimulation> test) {
        if (size < 1 || size > ClusterConfig.MAX_FOUNDERS) {
            throw new IllegalArgumentException(
                    "size must be between 1 and " + ClusterConfig.MAX_FOUNDERS + ", but was " + size);
        }
        simulate(seed, size, Kind.OWN_JOURNALS, simulation -> {
            for (int i = 0; i < size; i++) {
                simulation.nodes.addUnstarted();
            }
            test.accept(simulation);
        });
    }

    private static void simulateStarted(long seed, int size, Kind kind, Consumer<ClusterSimulation> test) {
        simulate(seed, size, kind, simulation -> {
            simulation.startAll(size);
            test.accept(simulation);
        });
    }

    static void simulate(long seed, int size, Kind kind, Consumer<ClusterSimulation> test) {
        var run = SimulationRun.untraced(seed);
        MonitoredTestRunner.runWithSeed(run, "cluster-simulation-" + seed, () -> {
            try (var simulation = new ClusterSimulation(run, size, kind)) {
                test.accept(simulation);
            }
        });
    }

    /** Returns the seed of this run. */
    public long seed() {
        return run.seed();
    }

    /** Returns the number of nodes, including those that were killed or have left. */
    public int size() {
        return nodes.size();
    }

    /** Returns the node with the given zero-based number. */
    public ClusterSystem node(int number) {
        return nodes.get(number);
    }

    /** Returns a source of random choices for the test, derived from the seed. */
    public Chance chance() {
        return chance;
    }

    /**
     * Creates a probe on a node, so that the test can expect messages of the given type. Actors on any node can send to
     * it.
     */
    public <M> Probe<M> probe(int number, Class<M> type) {
        return fakesOf(number).probe(type, node(number));
    }

    /**
     * Subscribes a probe to an actor's events, as returned by {@code ref.events(after)}. It reads on the ref's node,
     * and gets nothing more once that node is killed.
     */
    public <E> EventProbe<E> follow(Flow.Publisher<Emitted<E>> events) {
        return EventProbe.subscribe(scheduler, events);
    }

    /**
     * Creates a fake actor that the test controls, like {@link Simulation#fake}. The fake is local to the given node,
     * so pass its {@link Fake#ref} to the actors that need it.
     */
    public <R extends ActorRef> Fake<R> fake(int number, String name, Class<R> ref) {
        return fakesOf(number).fake(name, ref, node(number));
    }

    private FakeRegistry fakesOf(int number) {
        while (fakes.size() <= number) {
            fakes.add(new FakeRegistry(scheduler));
        }
        return fakes.get(number);
    }

    /** Advances virtual time until the stage completes, and returns its result, like {@link Simulation#await}. */
    public <T extends @Nullable Object> T await(CompletionStage<T> stage) {
        return fakesOf(0).await(stage);
    }

    /**
     * Advances virtual time by the given duration, and runs everything that becomes due. Long idle periods cost almost
     * nothing, because the nodes' heartbeats are suspended in them, from 15 minutes after the last fault on.
     */
    public void advance(Duration time) {
        long now = scheduler.now();
        scheduler.idleTime().whileAdvancing(now, time.toNanos(), () -> scheduler.driveUntil(now + time.toNanos()));
    }

    void noteFault(String text) {
        run.trace().note(text);
        scheduler.idleTime().recordFault(scheduler.now());
    }

    /** Advances virtual time until the condition holds or {@code atMost} has elapsed. Returns whether it holds. */
    public boolean await(Duration atMost, BooleanSupplier condition) {
        long end = scheduler.now() + atMost.toNanos();
        while (!condition.getAsBoolean()) {
            if (scheduler.now() >= end) {
                return false;
            }
            advance(STEP);
        }
        return true;
    }

    /** Returns the virtual time elapsed since the simulation started. */
    public Duration now() {
        return Duration.ofNanos(scheduler.now());
    }

    /**
     * Moves the wall clock of all nodes forward, or back if {@code by} is negative. Reminders follow the wall clock;
     * timers, timeouts and {@link #now} do not.
     */
    public void setClock(Duration by) {
        noteFault("the clocks of all nodes move by " + by);
        clock.shift(by.toMillis());
    }

    /** Sets the fraction of network frames that are dropped, from 0 to 1. */
    public void loss(double share) {
        network.loss(share);
    }

    /** Sets the fraction of network frames that are delivered twice, from 0 to 1. */
    public void duplication(double share) {
        network.duplication(share);
    }

    /**
     * Sets the range of network latency. Later frames may overtake earlier frames, unless both bounds are equal, in
     * which case order is preserved as on a single connection.
     */
    public void delay(Duration least, Duration most) {
        network.delay(least.toNanos(), most.toNanos());
    }

    /** Cuts the link from one node to another. The opposite direction is not affected. */
    public void cut(int from, int to) {
        noteFault("the way from node " + from + " to node " + to + " is cut");
        cutLink(from, to);
    }

    private void cutLink(int from, int to) {
        network.cut(nodes.port(from).address(), nodes.port(to).address());
    }

    /** Partitions a node from all other nodes, in both directions. */
    public void isolate(int number) {
        noteFault("node " + number + " is cut off");
        for (int other = 0; other < nodes.size(); other++) {
            if (other != number) {
                cutLink(number, other);
                cutLink(other, number);
            }
        }
    }

    /** Restores all network links that were cut. */
    public void heal() {
        noteFault("all nodes see each other again");
        network.heal();
    }

    /**
     * Pauses or resumes a node's networking and cluster protocols. Its actors keep running while it is paused, but
     * other nodes receive nothing from it.
     */
    public void pause(int number, boolean on) {
        noteFault("node " + number + (on ? " is paused" : " goes on"));
        nodes.port(number).pause(on);
    }

    /**
     * Starts a node for the first time, in a simulation created by {@link #runFromNothing}. Returns immediately; the
     * node contacts its seeds as virtual time advances.
     *
     * @return a future that completes when {@link ClusterSystem#start} would return
     */
    public CompletableFuture<ClusterSystem> start(int number) {
        var node = nodes.get(number);
        return runAsync(node::join).thenApply(_ -> node);
    }

    /** Starts an additional node, which joins the cluster and is not a founder. Returns its number. */
    public int join() {
        scheduler.idleTime().recordFault(scheduler.now());
        return nodes.add();
    }

    /**
     * Like {@link #join()}, for a node with these {@linkplain ClusterConfig#roles roles}, which it keeps when it
     * restarts. A node without any is a client. All other nodes have only {@code "main"}.
     */
    public int join(Set<String> roles) {
        nodes.setRoles(nodes.size(), roles);
        return join();
    }

    /**
     * Starts an additional node on a copy of the shared journal as it is now, like a staging system on a dump of the
     * production database. The node is on the same network and has the same cluster id, but forms a separate cluster.
     * Faults of the shared journal, such as {@link #stopJournal}, don't affect the copy.
     *
     * @return the number of the node
     * @throws IllegalStateException if the nodes don't share a journal
     */
    public int startOnCopyOfSharedJournal() {
        storage.copySharedJournalFor(nodes.size());
        noteFault("node " + nodes.size() + " starts on a copy of the shared journal");
        return join();
    }

    /**
     * Shuts a node down gracefully, like {@link ClusterSystem#close}. Other nodes first take over its replicated
     * actors.
     */
    public void leave(int number) {
        noteFault("node " + number + " leaves");
        nodes.get(number).close();
    }

    /**
     * Like {@link #leave}, but returns immediately, so that several nodes can leave concurrently while the test
     * continues.
     *
     * @return a future that completes when the node has shut down
     */
    public CompletableFuture<Void> leaveAsync(int number) {
        return runAsync(nodes.get(number)::close);
    }

    /** Runs a task that may block on another simulated thread. */
    CompletableFuture<Void> runAsync(Runnable task) {
        var done = new CompletableFuture<Void>();
        scheduler.call(() -> {
            task.run();
            done.complete(null);
        });
        return done;
    }

    /** Terminates a node abruptly, as if its process were killed. */
    public void kill(int number) {
        noteFault("node " + number + " is killed");
        nodes.get(number).kill();
    }

    /**
     * Restarts a node that was killed or has left, with the same address and journal. It joins the running nodes, or
     * starts the cluster if none are running.
     */
    public void restart(int number) {
        noteFault("node " + number + " starts again");
        nodes.restart(number);
        fakesOf(number).respawnIn(node(number));
    }

    /**
     * Replaces a node's release of the application: shuts the node down gracefully if it is running, and restarts it.
     * The node keeps the release across later restarts.
     */
    public void deploy(int number, Release release) {
        if (nodes.port(number).isOpen()) {
            leave(number);
        }
        nodes.setRelease(number, release);
        restart(number);
    }

    /** Discards the journal of a node that was killed or has left, so that it restarts with an empty journal. */
    public void loseJournal(int number) {
        storage.erase(number);
    }

    /** Backs up the journal of a node that was killed or has left. Replaces that node's previous backup. */
    public void keepJournal(int number) {
        storage.backUp(number);
    }

    /**
     * Restores the journal of a node that was killed or has left from its {@linkplain #keepJournal backup}. Everything
     * written since the backup is lost.
     *
     * @throws IllegalStateException if the node has no backup
     */
    public void restoreJournal(int number) {
        storage.restore(number);
    }

    /**
     * Disconnects a node from the shared journal, or reconnects it. Requests and responses in flight are lost, so an
     * entry may have been written without the node knowing.
     *
     * @throws IllegalStateException if there is neither a shared journal nor an external authority
     */
    public void cutJournal(int number, boolean on) {
        noteFault("node " + number + (on ? " is cut off from the journal" : " reaches the journal again"));
        storage.database().cut(number, on);
    }

    /**
     * Stops the shared journal, as during a database restart, or resumes it with its data intact. See
     * {@link #cutJournal}.
     */
    public void stopJournal(boolean on) {
        noteFault(on ? "the journal stops" : "the journal goes on");
        storage.database().setDown(on);
    }

    /**
     * Sets the fraction of the shared journal's requests and responses that are delayed, from 0 to 1. Each delay lasts
     * up to 8 seconds and also holds up the traffic queued after it, so an entry may be written after its node has
     * given up on it.
     */
    public void holdUpJournal(double share) {
        storage.database().setStallProbability(share);
    }

    /** Sets how long the shared journal spends on each request of a node before it starts the next. */
    public void slowJournal(Duration each) {
        noteFault("the journal takes " + each.toMillis() + " ms for each request");
        storage.database().setServiceTime(each.toNanos());
    }

    /**
     * Keeps a copy of the shared journal, like a backup or a standby that stops following. Replaces the previous copy.
     *
     * @throws IllegalStateException if the nodes don't share a journal
     */
    public void keepSharedJournal() {
        noteFault("the shared journal is copied");
        storage.sharedJournal().backUp();
    }

    /**
     * Makes the shared journal lose all commits since {@link #keepSharedJournal}, including leases and fencing tokens,
     * as in a failover to a lagging standby. Nodes may be running: each one notices the loss at its next request.
     *
     * @throws IllegalStateException if no copy was kept
     */
    public void restoreSharedJournal() {
        noteFault("the shared journal loses its last commits");
        storage.sharedJournal().restore();
    }

    /** Simulates a full disk on a node, or frees the space again. A full disk rejects writes. */
    public void fillDisk(int number, boolean full) {
        noteFault("the disk of node " + number + (full ? " is full" : " has room again"));
        storage.disk(number).setFull(full);
    }

    /** Sets the range of write latency for each entry in a node's journal. */
    public void slowDisk(int number, Duration least, Duration most) {
        storage.disk(number).setLatency(least.toNanos(), most.toNanos());
    }

    /** Kills all nodes and stops the simulation's threads. */
    @Override
    public void close() {
        if (!scheduler.isAbandoned()) {
            nodes.killAll();
        }
        scheduler.end();
    }
}
