package dev.casty.tests.guarantees.execution;

import static org.awaitility.Awaitility.await;

import dev.casty.ActorSystem;
import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterSystem;
import dev.casty.cluster.node.DefaultClusterSystem;
import dev.casty.depth.FreePorts;
import dev.casty.depth.PgBouncer;
import dev.casty.journal.JournalException;
import dev.casty.postgres.PostgresJournal;
import dev.casty.runtime.system.LocalSystem;
import dev.casty.schedule.Cron;
import dev.casty.tests.guarantees.program.Action;
import dev.casty.tests.guarantees.program.Fault;
import dev.casty.tests.guarantees.program.Storage;
import dev.casty.tests.guarantees.schedules.Diary;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Real nodes in this JVM, in real time: a cluster with the default settings, or instances that take turns. Each node
 * reaches PostgreSQL through a PgBouncer of its own, so that it can be cut off alone.
 */
public final class PostgresEnvironment implements ClusterEnvironment, AutoCloseable {
    /** The other faults would have to change this machine's network, clock or scheduler. */
    public static final Set<Fault> FAULTS = Set.copyOf(EnumSet.complementOf(
            EnumSet.of(Fault.PARTITION, Fault.BAD_NETWORK, Fault.CLOCK_JUMP, Fault.PAUSE, Fault.LATE_COMMITS)));

    private record Machine(Supplier<ActorSystem> start, PgBouncer pooler) {}

    private final FaultyDatabase database;
    private final Path directory;
    private final String clusterId = UUID.randomUUID().toString();
    private final List<Machine> machines = new ArrayList<>();
    private final Map<Integer, ActorSystem> running = new TreeMap<>();
    private final Map<String, Integer> faults = new TreeMap<>();
    private OptionalLong memoryBudget = OptionalLong.empty();
    private World world;

    /** As in the simulation, the clock starts when the cluster has formed. */
    private volatile long startMillis;

    /** Starts a database server. The poolers keep their files in the directory. */
    public PostgresEnvironment(Path directory) {
        this.directory = directory;
        database = new FaultyDatabase();
    }

    void start(World observed) {
        world = observed;
        for (int node = 0; node < Cluster.nodes(world.program()); node++) {
            addNode();
        }
        startMillis = System.currentTimeMillis();
    }

    SalesTable createSalesTable() {
        return SalesTable.InDatabase.create(database.url());
    }

    /** Uses the wall clock, because reminders do. */
    long millis() {
        long start = startMillis;
        return start == 0 ? 0 : System.currentTimeMillis() - start;
    }

    /** Returns how often each fault has really happened. A program's faults are skipped if they conflict. */
    public Map<String, Integer> faults() {
        var all = new TreeMap<>(faults);
        all.put("terminated backends", database.terminatedBackends());
        return all;
    }

    /**
     * Counts a fault that is about to begin. Faults rarely hit a commit by chance, so the first one also starts
     * interrupting commits. Before that, the oracle applies its stricter rules for a healthy system.
     */
    private void announce(String fault) {
        if (faults.isEmpty()) {
            database.interruptCommits();
        }
        faults.merge(fault, 1, Integer::sum);
    }

    @Override
    public ActorSystem node(int number) {
        return running.get(number);
    }

    @Override
    public int size() {
        return machines.size();
    }

    @Override
    public int join() {
        announce("node joins");
        return addNode();
    }

    private int addNode() {
        try {
            var pooler = new PgBouncer(database.url(), directory);
            machines.add(new Machine(starter(FaultyDatabase.journal(pooler.url())), pooler));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        restart(size() - 1);
        return size() - 1;
    }

    /** A real system starts all schedules on its class path, so these are paused. */
    private Supplier<ActorSystem> starter(PostgresJournal journal) {
        if (world.program().storage() == Storage.HANDOVER) {
            var builder = ActorSystem.builder()
                    .journal(journal.handover(true))
                    .provide(World.class, world)
                    .schedule(Diary.CATCHING_UP, Cron.NEVER)
                    .schedule(Diary.SKIPPING, Cron.NEVER);
            // An interrupted commit can fail a start. An orchestrator would then start the process again.
            return () -> await().atMost(Duration.ofMinutes(1))
                    .pollInSameThread()
                    .ignoreExceptionsInstanceOf(JournalException.class)
                    .until(builder::build, _ -> true);
        }
        var config = ClusterConfig.lan()
                .clusterId(clusterId)
                .port(FreePorts.reserve())
                .journal(journal)
                .provide(World.class, world)
                .schedule(Diary.CATCHING_UP, Cron.NEVER)
                .schedule(Diary.SKIPPING, Cron.NEVER)
                .build();
        return () -> ClusterSystem.start(config);
    }

    @Override
    public void pause(int node, boolean on) {
        throw new IllegalArgumentException("a node in this JVM can't be paused");
    }

    @Override
    public void restart(int node) {
        machines.get(node).pooler().startAgain();
        running.put(node, machines.get(node).start().get());
        applyMemoryBudget(running.get(node));
    }

    /** The threads of a node can't be killed, so it is first cut off from the database and from the recorder. */
    @Override
    public void kill(int node) {
        announce("node crashes");
        var system = running.remove(node);
        world.detach(system);
        machines.get(node).pooler().close();
        halt(system);
    }

    /** An instance has no peers to notify, so closing it without its database is a crash. */
    private static void halt(ActorSystem system) {
        if (system instanceof DefaultClusterSystem node) {
            node.kill();
        } else {
            ((LocalSystem) system).stopActors(0);
            system.close();
        }
    }

    @Override
    public void leave(int node) {
        announce("node shutdowns");
        running.remove(node).close();
    }

    @Override
    public void advance(Duration time) {
        try {
            Thread.sleep(time);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }

    @Override
    public void memoryBudget(long bytes) {
        memoryBudget = OptionalLong.of(bytes);
        running.values().forEach(this::applyMemoryBudget);
    }

    private void applyMemoryBudget(ActorSystem system) {
        memoryBudget.ifPresent(
                system instanceof DefaultClusterSystem node
                        ? node::overrideMemoryBudget
                        : ((LocalSystem) system)::overrideMemoryBudget);
    }

    @Override
    public void startSchedules() {
        throw new IllegalArgumentException("schedules need a clock that can be moved");
    }

    @Override
    public void moveClock(Duration by) {
        throw new IllegalArgumentException("the clock of real nodes can't be moved");
    }

    @Override
    public Consumer<Boolean> outage(Action.Inject fault, int node) {
        var pooler = machines.get(node).pooler();
        return switch (fault.fault()) {
            case DATABASE_CUT -> toggle("pooler restarts", pooler::close, pooler::startAgain);
            case SLOW_DISK -> toggle("slow commits", () -> database.slow(true), () -> database.slow(false));
            case DATABASE_OUTAGE ->
                switch (fault.target()) {
                    case 0 -> toggle("server crashes", database::kill, database::recover);
                    case 1 -> toggle("server pauses", database::pause, database::recover);
                    default -> toggle("backend terminations", database::terminateBackends, database::recover);
                };
            default -> throw new IllegalArgumentException(fault.fault() + " can't be injected into real nodes");
        };
    }

    /** Ends the fault only once, because the second call may come when the pooler's node has crashed. */
    private Consumer<Boolean> toggle(String name, Runnable begin, Runnable end) {
        var isActive = new AtomicBoolean();
        return on -> {
            if (isActive.getAndSet(on) == on) {
                return;
            } else if (on) {
                announce(name);
                begin.run();
            } else {
                end.run();
            }
        };
    }

    @Override
    public void backUp(Set<Integer> down, Runnable atThatMoment) {
        database.backUp(atThatMoment);
    }

    @Override
    public void restore(Set<Integer> down, Runnable atThatMoment) {
        announce(running.isEmpty() ? "offline restores" : "restores under running nodes");
        database.restore(atThatMoment);
    }

    @Override
    public void close() {
        try (database) {
            database.recover();
            running.values().forEach(PostgresEnvironment::halt);
        } finally {
            machines.forEach(each -> each.pooler().close());
        }
    }
}
