package dev.casty.tests.guarantees.execution;

import dev.casty.ActorSystem;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.tests.guarantees.program.Action;
import dev.casty.tests.guarantees.program.Storage;
import dev.casty.tests.guarantees.trace.Observation.Rewound;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/**
 * A simulated cluster. At most one node is down at a time unless all are, and outages end before a node starts, because
 * starting blocks until the node has joined.
 */
final class Cluster implements Deployment {
    static final int NODES = 3;
    private static final int MAX_NODES_EVER = 5;
    private static final Runnable NOTHING = () -> {};

    private final ClusterSimulation simulation;
    private final World world;
    private final boolean shared;
    private final Set<Integer> running = new TreeSet<>();
    private final Set<Integer> down = new TreeSet<>();
    private final List<Runnable> outages = new ArrayList<>();

    /** Membership is frozen while a backup waits to be restored. */
    private boolean hasBackup;

    Cluster(ClusterSimulation simulation, World world) {
        this.simulation = simulation;
        this.world = world;
        shared = world.program().storage() == Storage.SHARED;
        for (int node = 0; node < MAX_NODES_EVER; node++) {
            simulation.provide(node, World.class, world);
        }
        for (int node = 0; node < NODES; node++) {
            started(node);
        }
    }

    @Override
    public List<ActorSystem> nodes() {
        return running.stream().<ActorSystem>map(simulation::node).toList();
    }

    @Override
    public int version() {
        return 0;
    }

    @Override
    public void advance(long millis) {
        world.recorder().advance(millis, simulation::advance);
    }

    @Override
    public void moveClock(long byMillis) {
        simulation.setClock(Duration.ofMillis(byMillis));
    }

    @Override
    public Optional<Set<String>> storedPaths() {
        return Optional.empty();
    }

    @Override
    public Runnable inject(Action.Inject fault) {
        int node = List.copyOf(running).get(fault.target() % running.size());
        return switch (fault.fault()) {
            case CRASH -> stop(node, simulation::kill);
            case RESTART -> stop(node, simulation::leave);
            case CRASH_ALL -> once(this::crashAll);
            case JOIN -> once(this::join);
            case LEAVE -> once(() -> leave(node));
            case PARTITION -> outage(on -> partition(node, on));
            case BAD_NETWORK -> outage(this::badNetwork);
            case FULL_DISK -> outage(on -> simulation.fillDisk(node, on));
            case SLOW_DISK -> outage(on -> slowDisk(node, on));
            case DATABASE_OUTAGE -> outage(simulation::stopJournal);
            case DATABASE_CUT -> outage(on -> simulation.cutJournal(node, on));
            case LOST_COMMITS -> loseCommits();
            case RESTORE -> backUp();
            default -> throw new IllegalArgumentException(fault.fault() + " does not apply to a cluster");
        };
    }

    private static Runnable once(Runnable fault) {
        fault.run();
        return NOTHING;
    }

    private Runnable outage(Consumer<Boolean> toggle) {
        toggle.accept(true);
        Runnable end = () -> toggle.accept(false);
        outages.add(end);
        return end;
    }

    private void partition(int node, boolean on) {
        if (on) {
            simulation.isolate(node);
        } else {
            simulation.heal();
        }
    }

    private void badNetwork(boolean on) {
        simulation.loss(on ? 0.1 : 0);
        simulation.duplication(on ? 0.1 : 0);
        simulation.delay(Duration.ofNanos(100_000), Duration.ofMillis(on ? 50 : 2));
    }

    private void slowDisk(int node, boolean on) {
        if (shared) {
            simulation.slowJournal(Duration.ofMillis(on ? 3 : 0));
        } else {
            simulation.slowDisk(node, Duration.ZERO, Duration.ofMillis(on ? 40 : 0));
        }
    }

    private Runnable stop(int node, IntConsumer how) {
        if (!down.isEmpty()) {
            return NOTHING;
        }
        running.remove(node);
        down.add(node);
        how.accept(node);
        return this::recover;
    }

    /** Ends all outages and starts the nodes that are down. */
    private void recover() {
        outages.forEach(Runnable::run);
        outages.clear();
        for (int node : down) {
            simulation.restart(node);
            started(node);
        }
        down.clear();
    }

    private void started(int node) {
        running.add(node);
        world.attach(simulation.node(node));
    }

    private void crashAll() {
        killAll();
        recover();
    }

    private void killAll() {
        running.forEach(simulation::kill);
        down.addAll(running);
        running.clear();
    }

    private void join() {
        if (!hasBackup && simulation.size() < MAX_NODES_EVER) {
            recover();
            started(simulation.join());
        }
    }

    private void leave(int node) {
        recover();
        if (running.size() <= NODES) {
            join();
        }
        if (!hasBackup && running.size() > NODES) {
            running.remove(node);
            simulation.leave(node);
        }
    }

    private Runnable backUp() {
        hasBackup = true;
        killAll();
        // The remaining nodes keep committing while one is killed, so the backup dates from here.
        int taken = world.recorder().now().id();
        if (shared) {
            simulation.keepSharedJournal();
        } else {
            down.forEach(simulation::keepJournal);
        }
        recover();
        return () -> restore(taken);
    }

    private void restore(int backup) {
        killAll();
        if (shared) {
            simulation.restoreSharedJournal();
        } else {
            down.forEach(simulation::restoreJournal);
        }
        rewound(backup);
        recover();
    }

    private Runnable loseCommits() {
        int taken = world.recorder().now().id();
        simulation.keepSharedJournal();
        return () -> {
            simulation.restoreSharedJournal();
            rewound(taken);
        };
    }

    private void rewound(int backup) {
        hasBackup = false;
        world.recorder().add(new Rewound(world.recorder().now(), backup, ""));
    }
}
