package dev.casty.tests.guarantees.execution;

import dev.casty.ActorSystem;
import dev.casty.journal.Entry;
import dev.casty.testkit.Simulation;
import dev.casty.tests.guarantees.program.Action;
import dev.casty.tests.guarantees.program.Fault;
import dev.casty.tests.guarantees.program.Program;
import dev.casty.tests.guarantees.program.Release;
import dev.casty.tests.guarantees.program.Storage;
import dev.casty.tests.guarantees.trace.Observation.Rewound;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * One simulated process. On a database, it leaves the given journal unused, and can neither list nor restore its
 * entries.
 */
final class SingleNode implements Deployment {
    private final Simulation simulation;
    private final RestorableJournal journal;
    private final World world;
    private int version;
    private Release release = Release.FIRST;

    SingleNode(Simulation simulation, RestorableJournal journal, World world) {
        this.simulation = simulation;
        this.journal = journal;
        this.world = world;
        simulation.provide(World.class, world);
        world.attach(simulation.system());
    }

    @Override
    public List<ActorSystem> nodes() {
        return List.of(simulation.system());
    }

    @Override
    public int version() {
        return version;
    }

    @Override
    public Release release(ActorSystem node) {
        return release;
    }

    @Override
    public void deploy(Action.Deploy deploy) {
        release = deploy.release();
        // The test's thread acts as a thread of the process, so it keeps the class loader.
        Thread.currentThread().setContextClassLoader(world.loader(release));
        restart(deploy.isGraceful() ? simulation::restart : simulation::crash);
    }

    @Override
    public void advance(long millis) {
        if (millis == 0) {
            simulation.runPartly();
            return;
        }
        try {
            world.recorder().advance(millis, simulation::advance);
        } catch (RunawayException e) {
            simulation.crash(); // A graceful shutdown would let the loop continue.
            throw e;
        }
    }

    @Override
    public void memoryBudget(long bytes) {
        simulation.memoryBudget(bytes);
    }

    @Override
    public void startSchedules() {
        simulation.startSchedules();
    }

    @Override
    public void moveClock(long byMillis) {
        simulation.setClock(Duration.ofMillis(byMillis));
    }

    @Override
    public Runnable inject(Action.Inject fault) {
        switch (fault.fault()) {
            case CRASH -> crashAll();
            case RESTART -> restart(simulation::restart);
            case FULL_DISK -> {
                simulation.fillDisk(true);
                return () -> simulation.fillDisk(false);
            }
            case SLOW_DISK -> {
                simulation.slowDisk(Duration.ofMillis(1), Duration.ofMillis(40));
                return () -> simulation.slowDisk(Duration.ZERO, Duration.ZERO);
            }
            case RESTORE, IMPORT -> {
                return backUp(fault.fault() == Fault.IMPORT ? worker(fault.target()) : "");
            }
            default -> throw new IllegalArgumentException(fault.fault() + " does not apply to a single node");
        }
        return () -> {};
    }

    @Override
    public void crashAll() {
        restart(simulation::crash);
    }

    private String worker(int number) {
        var keyed = "worker-" + number + Program.KEYED;
        return world.program().actors().stream().anyMatch(each -> each.name().equals(keyed))
                ? keyed
                : "worker-" + number;
    }

    /** Takes a backup, and returns the task that restores one actor from it, or all if the name is empty. */
    private Runnable backUp(String actor) {
        var backup = new HashMap<String, List<Entry>>();
        journal.whileClosed(contents -> {
            backup.putAll(contents);
            world.outbox().backUp();
        });
        int taken = world.recorder().now().id();
        restart(simulation::crash);
        return () -> {
            journal.whileClosed(contents -> {
                backup.keySet().removeIf(key -> !actor.isEmpty() && !key.equals("/" + actor));
                contents.keySet().removeIf(key -> actor.isEmpty() || key.equals("/" + actor));
                contents.putAll(backup);
                if (actor.isEmpty()) {
                    world.outbox().restore();
                }
            });
            world.recorder().add(new Rewound(world.recorder().now(), taken, actor));
            restart(simulation::crash);
        };
    }

    /** The application spawns its non-durable actor at every start, and durable actors only when it needs them. */
    private void restart(Runnable how) {
        how.run();
        version += world.program().newArguments() ? 1 : 0;
        world.attach(simulation.system());
        simulation.actor(Program.GATEWAY, world.client(release).gateway());
    }

    @Override
    public Optional<Map<String, Integer>> storedBytes() {
        if (world.program().storage() == Storage.DATABASE) {
            return Optional.empty();
        }
        var sizes = new TreeMap<String, Integer>();
        journal.whileClosed(contents -> contents.forEach((path, entries) -> sizes.put(
                path, entries.stream().mapToInt(each -> each.payload().length).sum())));
        restart(simulation::restart);
        return Optional.of(sizes);
    }

    @Override
    public String storedText() {
        var text = new StringBuilder();
        journal.whileClosed(contents -> contents.values()
                .forEach(entries ->
                        entries.forEach(each -> text.append(new String(each.payload(), StandardCharsets.ISO_8859_1)))));
        restart(simulation::restart);
        return text.toString();
    }
}
