package dev.casty.tests.guarantees.execution;

import dev.casty.ActorSystem;
import dev.casty.tests.guarantees.program.Action;
import dev.casty.tests.guarantees.program.Program;
import dev.casty.tests.guarantees.program.Release;
import dev.casty.tests.guarantees.program.Storage;
import dev.casty.tests.guarantees.trace.Observation.Rewound;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/**
 * A cluster, or the two instances of a handover. At most one node is down at a time unless all are, and outages end
 * before a node starts, because starting blocks until the node has joined.
 */
final class Cluster implements Deployment {
    static final int NODES = 3;
    static final int MAX_NODES_EVER = 5;
    private static final Runnable NOTHING = () -> {};

    private final ClusterEnvironment environment;
    private final World world;
    private final Set<Integer> running = new TreeSet<>();
    private final Set<Integer> down = new TreeSet<>();
    private final Set<Integer> paused = new TreeSet<>();
    private final List<Runnable> outages = new ArrayList<>();

    private final Map<Integer, Release> releases = new HashMap<>();
    /** The release of the latest deployment, which joining nodes get. */
    private Release latest = Release.FIRST;
    /** Membership is frozen while a backup waits to be restored. */
    private boolean hasBackup;

    Cluster(ClusterEnvironment environment, World world) {
        this.environment = environment;
        this.world = world;
        for (int node = 0; node < nodes(world.program()); node++) {
            started(node);
        }
    }

    /** Returns the number of nodes with which a program starts. */
    static int nodes(Program program) {
        return program.storage() == Storage.HANDOVER ? 2 : NODES;
    }

    @Override
    public List<ActorSystem> nodes() {
        return running.stream().<ActorSystem>map(environment::node).toList();
    }

    @Override
    public int version() {
        return 0;
    }

    @Override
    public Release release(ActorSystem node) {
        return releases.get(running.stream()
                .filter(each -> environment.node(each) == node)
                .findFirst()
                .orElseThrow());
    }

    @Override
    public void deploy(Action.Deploy deploy) {
        latest = deploy.release();
        if (deploy.atOnce()) {
            killAll();
        } else {
            recover();
            int next = running.stream()
                    .filter(each -> releases.get(each) != latest)
                    .findFirst()
                    .orElseThrow();
            stop(next, deploy.isGraceful() ? environment::leave : environment::kill);
        }
        down.forEach(node -> releases.put(node, latest));
        recover();
    }

    @Override
    public void advance(long millis) {
        world.recorder().advance(millis, environment::advance);
    }

    @Override
    public void memoryBudget(long bytes) {
        environment.memoryBudget(bytes);
    }

    @Override
    public void startSchedules() {
        environment.startSchedules();
    }

    @Override
    public void moveClock(long byMillis) {
        environment.moveClock(Duration.ofMillis(byMillis));
    }

    @Override
    public Optional<Map<String, Integer>> storedBytes() {
        return Optional.empty();
    }

    @Override
    public Runnable inject(Action.Inject fault) {
        int node = List.copyOf(running).get(fault.target() % running.size());
        return switch (fault.fault()) {
            case CRASH -> stop(node, environment::kill);
            case RESTART -> stop(node, environment::leave);
            case CRASH_ALL -> once(this::crashAll);
            case PAUSE -> pause(node);
            case JOIN -> once(this::join);
            case LEAVE -> once(() -> leave(node));
            case LOST_COMMITS -> loseCommits();
            case RESTORE -> backUp();
            default -> outage(environment.outage(fault, node));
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

    /** The application doesn't use a paused node, because its own threads would be paused too. */
    private Runnable pause(int node) {
        if (running.size() < NODES) {
            return NOTHING;
        }
        running.remove(node);
        environment.pause(node, true);
        paused.add(node);
        return this::resume;
    }

    private void resume() {
        paused.forEach(node -> environment.pause(node, false));
        running.addAll(paused);
        paused.clear();
    }

    private Runnable stop(int node, IntConsumer how) {
        if (!down.isEmpty() || !paused.isEmpty()) {
            return NOTHING;
        }
        running.remove(node);
        down.add(node);
        how.accept(node);
        return this::recover;
    }

    /** Ends all outages and starts the nodes that are down. */
    private void recover() {
        resume();
        outages.forEach(Runnable::run);
        outages.clear();
        for (int node : down) {
            world.loader(releases.get(node)).run(() -> environment.restart(node));
            started(node);
        }
        down.clear();
    }

    private void started(int node) {
        running.add(node);
        releases.putIfAbsent(node, latest);
        world.attach(environment.node(node));
    }

    @Override
    public void crashAll() {
        killAll();
        recover();
    }

    private void killAll() {
        resume();
        running.forEach(environment::kill);
        down.addAll(running);
        running.clear();
    }

    private void join() {
        if (!hasBackup && environment.size() < MAX_NODES_EVER) {
            recover();
            world.loader(latest).run(() -> started(environment.join()));
        }
    }

    private void leave(int node) {
        recover();
        if (running.size() <= NODES) {
            join();
        }
        if (!hasBackup && running.size() > NODES) {
            running.remove(node);
            environment.leave(node);
        }
    }

    private Runnable backUp() {
        hasBackup = true;
        killAll();
        // The remaining nodes keep committing while one is killed, so the backup dates from here.
        int taken = takeBackup();
        recover();
        return () -> {
            killAll();
            restore(taken);
            recover();
        };
    }

    private Runnable loseCommits() {
        int taken = takeBackup();
        return () -> restore(taken);
    }

    /** Returns the id of the backup's moment. */
    private int takeBackup() {
        var taken = new AtomicInteger();
        environment.backUp(down, () -> {
            world.outbox().backUp();
            taken.set(world.recorder().now().id());
        });
        return taken.get();
    }

    private void restore(int backup) {
        hasBackup = false;
        environment.restore(down, () -> {
            world.outbox().restore();
            world.recorder().add(new Rewound(world.recorder().now(), backup, ""));
        });
    }
}
