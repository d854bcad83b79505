package dev.casty.tests.leaving;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.AskException;
import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.ClusterSystem;
import dev.casty.cluster.IncompleteHandoverException;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.SimulationInternals;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * A simulated cluster on an overloaded machine, with the short timeouts of {@link ClusterConfig#local}. While nodes
 * leave, any node may stall for longer than its lease, disks are slow, and customers keep ordering.
 */
final class BusyCluster {
    private static final int TILLS = 20;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration RECOVERY = Duration.ofSeconds(30);
    private static final int STEP_MILLIS = 100;
    private static final int MAX_ATTEMPTS = 20;

    private final ClusterSimulation simulation;
    private final ShrinkPlan plan;
    private final SplittableRandom random;
    private final int maxStallMillis;
    private final int stepsBetweenStalls;
    private final int maxWriteMillis;
    private final Duration[] stalledUntil;
    private final List<Integer> running = new ArrayList<>();
    private final List<List<Long>> acknowledged = new ArrayList<>();
    private long orders;

    private BusyCluster(ClusterSimulation simulation, ShrinkPlan plan) {
        this.simulation = simulation;
        this.plan = plan;
        random = new SplittableRandom(simulation.seed());
        maxStallMillis = 2_000 << random.nextInt(3);
        stepsBetweenStalls = 10 << random.nextInt(3);
        maxWriteMillis = 3 << random.nextInt(4);
        stalledUntil = new Duration[plan.from()];
        IntStream.range(0, plan.from()).forEach(running::add);
        IntStream.range(0, TILLS).forEach(_ -> acknowledged.add(new ArrayList<>()));
    }

    static void run(long seed, ShrinkPlan plan, Consumer<BusyCluster> scenario) {
        SimulationInternals.run(seed, plan.from(), plan.sharesJournal(), ClusterConfig::local, simulation -> {
            var cluster = new BusyCluster(simulation, plan);
            cluster.checkTills();
            scenario.accept(cluster);
        });
    }

    /** Closes random nodes one after the other under load, and returns those that report that they are still needed. */
    List<Integer> shrink() {
        return shrink(ClusterSystem::close).stream()
                .filter(each -> simulation.node(each).health().toString().contains("Keep its journal"))
                .toList();
    }

    /** Shrinks with {@link ClusterSystem#closeSafely}, which each node retries until it succeeds. */
    void shrinkSafely() {
        shrink(BusyCluster::closeSafely);
    }

    private static void closeSafely(ClusterSystem node) {
        for (int attempt = 1; ; attempt++) {
            try {
                node.closeSafely();
                return;
            } catch (IncompleteHandoverException e) {
                if (attempt == MAX_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    private List<Integer> shrink(Consumer<ClusterSystem> close) {
        var stopped = new ArrayList<Integer>();
        slowDownStorage(maxWriteMillis);
        while (running.size() > plan.to()) {
            int node = running.remove(random.nextInt(running.size()));
            stopped.add(node);
            awaitUnderLoad(SimulationInternals.runAsync(simulation, () -> close.accept(simulation.node(node))), node);
        }
        slowDownStorage(0);
        IntStream.range(0, plan.from()).forEach(this::resume);
        return stopped;
    }

    void restart(int node) {
        simulation.restart(node);
        running.add(node);
    }

    private void slowDownStorage(int millis) {
        if (plan.sharesJournal()) {
            simulation.slowJournal(Duration.ofMillis(millis).dividedBy(4));
        } else {
            IntStream.range(0, plan.from())
                    .forEach(each -> simulation.slowDisk(each, Duration.ZERO, Duration.ofMillis(millis)));
        }
    }

    private void awaitUnderLoad(CompletableFuture<?> departure, int leaving) {
        while (!departure.isDone()) {
            if (random.nextInt(stepsBetweenStalls) == 0) {
                int index = random.nextInt(running.size() + 1);
                stall(index == running.size() ? leaving : running.get(index));
            }
            int till = random.nextInt(TILLS);
            var _ = ref(till).askAsync(new Till.Order(orders++), TIMEOUT).thenAccept(acknowledged.get(till)::add);
            simulation.advance(Duration.ofMillis(STEP_MILLIS));
            for (int node = 0; node < stalledUntil.length; node++) {
                if (stalledUntil[node] != null && stalledUntil[node].compareTo(simulation.now()) <= 0) {
                    resume(node);
                }
            }
        }
    }

    private void stall(int node) {
        if (stalledUntil[node] == null) {
            stalledUntil[node] = simulation.now().plusMillis(random.nextInt(maxStallMillis));
            simulation.pause(node, true);
        }
    }

    private void resume(int node) {
        if (stalledUntil[node] != null) {
            stalledUntil[node] = null;
            simulation.pause(node, false);
        }
    }

    /** Checks that each till takes a new order, and has every acknowledged order exactly once. */
    void checkTills() {
        IntStream.range(0, TILLS).forEach(this::checkTill);
    }

    private void checkTill(int till) {
        var deadline = simulation.now().plus(RECOVERY);
        while (true) {
            try {
                acknowledged.get(till).add(ref(till).ask(new Till.Order(orders++), TIMEOUT));
                var expected = List.copyOf(acknowledged.get(till));
                assertThat(ref(till).ask(new Till.Taken(), TIMEOUT))
                        .doesNotHaveDuplicates()
                        .containsAll(expected);
                return;
            } catch (AskException e) {
                if (simulation.now().compareTo(deadline) > 0) {
                    throw new AssertionError(
                            plan + ": the nodes " + running + " don't serve till " + till + ": " + e, e);
                }
                simulation.advance(Duration.ofSeconds(1));
            }
        }
    }

    private TillRef ref(int till) {
        var scope = plan.sharesJournal() ? ClusterScope.cluster() : ClusterScope.replicas(plan.replicas());
        return simulation
                .node(running.get(random.nextInt(running.size())))
                .actor("till-" + till, TillRef.spec().scope(scope));
    }
}
