package dev.casty.tests.leaving;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.AskException;
import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.node.ClusterNode;
import dev.casty.cluster.node.DefaultClusterSystem;
import dev.casty.testkit.ClusterSimulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** A simulated cluster that an operator scales up and down while customers order from tills with 2 or 3 replicas. */
final class ScaledCluster {
    private static final int TILLS = 6;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration RECOVERY = Duration.ofMinutes(3);

    private final ClusterSimulation simulation;
    private final SplittableRandom random;
    private final int seats;
    private final List<Integer> running = new ArrayList<>();
    /** In the order in which they stopped. */
    private final List<Integer> stopped = new ArrayList<>();

    private final List<List<Long>> acknowledged = new ArrayList<>();
    private long orders;

    private ScaledCluster(ClusterSimulation simulation) {
        this.simulation = simulation;
        random = new SplittableRandom(simulation.seed());
        seats = Math.min(simulation.size(), ClusterConfig.MAX_FOUNDERS);
        IntStream.range(0, simulation.size()).forEach(running::add);
        IntStream.range(0, TILLS).forEach(_ -> acknowledged.add(new ArrayList<>()));
    }

    /** Runs a scenario on a cluster whose first five nodes are founders. */
    static void run(long seed, int size, Consumer<ScaledCluster> scenario) {
        ClusterSimulation.run(seed, size, simulation -> {
            var cluster = new ScaledCluster(simulation);
            cluster.settle();
            scenario.accept(cluster);
        });
    }

    ClusterSimulation simulation() {
        return simulation;
    }

    SplittableRandom random() {
        return random;
    }

    int size() {
        return running.size();
    }

    /** Returns some of the running nodes, in random order. */
    List<Integer> pick(int count) {
        var nodes = new ArrayList<>(running);
        Collections.shuffle(nodes, random);
        return nodes.subList(0, count);
    }

    // ---- actions

    /** Stops random nodes one after the other, or starts nodes, and checks the result. */
    void scaleTo(int size) {
        while (size() > size) {
            leaveUnnoticed(pick(1));
        }
        growTo(size);
        settle();
    }

    /** Restarts the nodes that stopped last, as a StatefulSet does, and adds new nodes once none is left. */
    void growTo(int size) {
        while (size() < size) {
            if (stopped.isEmpty()) {
                join();
            } else {
                restart(stopped.getLast());
            }
        }
    }

    void join() {
        running.add(simulation.join());
    }

    void restart(Integer node) {
        simulation.restart(node);
        stopped.remove(node);
        running.add(node);
    }

    void restartAll() {
        Collections.shuffle(stopped, random);
        growTo(simulation.size());
    }

    void kill(Integer node) {
        simulation.kill(node);
        if (running.remove(node)) {
            stopped.add(node);
        }
    }

    /** Shuts nodes down together, and checks that no order fails, provided that a quorum of replicas remains. */
    void leaveUnnoticed(List<Integer> nodes) {
        var replies = leave(nodes, () -> {});
        if (size() > 1) {
            replies.forEach(simulation::await);
        }
    }

    /** Shuts nodes down at about the same time, injects a fault meanwhile, and returns the orders placed. */
    List<CompletableFuture<?>> leave(List<Integer> nodes, Runnable fault) {
        running.removeAll(nodes);
        stopped.addAll(nodes);
        var replies = new ArrayList<CompletableFuture<?>>();
        var departures = new ArrayList<CompletableFuture<Void>>();
        for (int node : nodes) {
            departures.add(simulation.leaveAsync(node));
            trade(replies, random.nextInt(100));
        }
        trade(replies, random.nextInt(300));
        fault.run();
        while (!departures.stream().allMatch(CompletableFuture::isDone)) {
            trade(replies, random.nextInt(100));
        }
        return replies;
    }

    private void trade(List<CompletableFuture<?>> replies, int millis) {
        if (!running.isEmpty()) {
            int till = random.nextInt(TILLS);
            replies.add(ref(till).askAsync(new Till.Order(orders++), TIMEOUT).thenAccept(acknowledged.get(till)::add));
        }
        simulation.advance(Duration.ofMillis(millis));
    }

    // ---- checks

    /** Checks that the running nodes fill as many seats as they can, and serve all tills. One node is no quorum. */
    void settle() {
        if (size() > 1) {
            int founders = Math.min(seats, size());
            assertThat(simulation.await(
                            RECOVERY,
                            () -> running.stream()
                                    .map(this::node)
                                    .allMatch(each -> each.liveFounders() == founders && each.rosterSize() == size())))
                    .as("the nodes %s are on the roster, and %d of them are founders", running, founders)
                    .isTrue();
            checkTills();
        }
    }

    /** Checks that each till takes a new order, and has every acknowledged order exactly once. */
    void checkTills() {
        IntStream.range(0, TILLS).forEach(this::checkTill);
    }

    /** Checks only the tills with three replicas, which tolerate the failure of a node. */
    void checkRedundantTills() {
        IntStream.range(0, TILLS).filter(each -> replicasOf(each) == 3).forEach(this::checkTill);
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
                    throw new AssertionError("the nodes " + running + " don't serve till " + till + ": " + e, e);
                }
                simulation.advance(Duration.ofSeconds(1));
            }
        }
    }

    private ClusterNode node(int number) {
        return ((DefaultClusterSystem) simulation.node(number)).node();
    }

    private static int replicasOf(int till) {
        return 2 + till % 2;
    }

    private TillRef ref(int till) {
        return simulation
                .node(pick(1).getFirst())
                .actor("till-" + till, TillRef.spec().scope(ClusterScope.replicas(replicasOf(till))));
    }
}
