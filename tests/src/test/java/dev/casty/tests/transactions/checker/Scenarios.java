package dev.casty.tests.transactions.checker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.journal.Journal;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/** Runs a {@link Workload} under the faults of each kind of storage. */
final class Scenarios {
    private static final int NODES = 3;
    private static final int ROUNDS = 10;
    private static final int OPERATIONS_PER_ROUND = 5;

    /** About three actors. */
    private static final long SMALL_BUDGET = 12_000;

    private static final Duration QUIET = Duration.ofSeconds(90);

    private Scenarios() {}

    static Workload inOneProcess(long seed, Journal journal) {
        var workload = new Workload(seed);
        var random = new Random(~seed);
        Simulation.run(seed, journal, sim -> {
            if (random.nextBoolean()) {
                sim.memoryBudget(SMALL_BUDGET);
            }
            sim.slowDisk(Duration.ofMillis(1), Duration.ofMillis(random.nextInt(2, 20)));
            for (int round = 0; round < ROUNDS; round++) {
                IntStream.range(0, OPERATIONS_PER_ROUND).forEach(any -> workload.start(sim.system()));
                sim.advance(Duration.ofMillis(random.nextInt(80)));
                sim.fillDisk(false);
                switch (random.nextInt(8)) {
                    case 0 -> sim.crash();
                    case 1 -> sim.restart();
                    case 2 -> sim.fillDisk(true);
                    default -> sim.advance(Duration.ofMillis(random.nextInt(400)));
                }
            }
            sim.fillDisk(false);
            sim.advance(QUIET);
            assertNothingIsHeld(sim.system());
            workload.check(sim.system());
            sim.crash();
            workload.check(sim.system());
        });
        return workload;
    }

    static Workload inCluster(long seed) {
        var workload = new Workload(seed);
        var random = new Random(~seed);
        ClusterSimulation.runWithSharedJournal(seed, NODES, sim -> {
            if (random.nextBoolean()) {
                sim.memoryBudget(SMALL_BUDGET);
            }
            sim.advance(Duration.ofSeconds(5));
            sim.keepSharedJournal();
            boolean restores = random.nextInt(4) == 0;
            for (int round = 0; round < ROUNDS; round++) {
                startRound(sim, workload, random, List.of());
                // A transaction takes a few milliseconds, so the fault hits some of them in each of their phases.
                sim.advance(Duration.ofNanos(random.nextInt(25_000_000)));
                if (restores && random.nextInt(4) == 0) {
                    restore(sim, workload, random);
                } else {
                    injectFault(sim, workload, random);
                }
            }
            sim.advance(QUIET);
            IntStream.range(0, NODES).forEach(node -> assertNothingIsHeld(sim.node(node)));
            workload.check(sim.node(0));
            IntStream.range(0, NODES).forEach(sim::kill);
            sim.restart(0);
            sim.advance(Duration.ofSeconds(30));
            workload.check(sim.node(0));
        });
        return workload;
    }

    private static void startRound(ClusterSimulation sim, Workload workload, Random random, List<Integer> down) {
        var running = new ArrayList<>(IntStream.range(0, NODES).boxed().toList());
        running.removeAll(down);
        for (int i = 0; i < OPERATIONS_PER_ROUND; i++) {
            workload.start(sim.node(running.get(random.nextInt(running.size()))));
        }
    }

    /** Nodes answer from their memory until they notice a restore. */
    private static void restore(ClusterSimulation sim, Workload workload, Random random) {
        if (random.nextBoolean()) {
            sim.keepSharedJournal();
            return;
        }
        sim.restoreSharedJournal();
        startRound(sim, workload, random, List.of());
        sim.advance(Duration.ofSeconds(30));
        workload.lostCommits();
    }

    private static void injectFault(ClusterSimulation sim, Workload workload, Random random) {
        int node = random.nextInt(NODES);
        Runnable during = () -> {
            sim.advance(Duration.ofMillis(random.nextInt(3_000)));
            startRound(sim, workload, random, List.of(node));
            sim.advance(Duration.ofMillis(random.nextInt(random.nextBoolean() ? 500 : 16_000)));
        };
        switch (random.nextInt(10)) {
            case 0 -> around(() -> sim.kill(node), during, () -> sim.restart(node));
            case 1 -> around(() -> sim.leave(node), during, () -> sim.restart(node));
            case 2 -> around(() -> sim.pause(node, true), during, () -> sim.pause(node, false));
            case 3 -> around(() -> sim.isolate(node), during, sim::heal);
            case 4 -> around(() -> sim.cutJournal(node, true), during, () -> sim.cutJournal(node, false));
            case 5, 6 -> around(() -> sim.holdUpJournal(0.2), during, () -> sim.holdUpJournal(0));
            default -> sim.advance(Duration.ofMillis(random.nextInt(300)));
        }
        sim.advance(Duration.ofMillis(random.nextInt(random.nextBoolean() ? 100 : 10_000)));
    }

    private static void around(Runnable begin, Runnable during, Runnable end) {
        begin.run();
        during.run();
        end.run();
    }

    private static void assertNothingIsHeld(ActorSystem system) {
        assertThat(system.figures())
                .filteredOn(each -> each.measure().name().equals("casty.transactions.held"))
                .singleElement()
                .satisfies(each -> assertThat(each.value()).isZero());
    }
}
