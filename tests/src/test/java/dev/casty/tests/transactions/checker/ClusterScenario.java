package dev.casty.tests.transactions.checker;

import dev.casty.testkit.ClusterSimulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/** Runs a {@link Workload} on three nodes with a shared journal, under faults and deployments. */
record ClusterScenario(ClusterSimulation sim, Workload workload, Rollout rollout, Random random) {
    static final int NODES = 3;

    void run() {
        if (random.nextBoolean()) {
            sim.memoryBudget(Scenarios.SMALL_BUDGET);
        }
        sim.advance(Duration.ofSeconds(5));
        sim.keepSharedJournal();
        boolean restores = random.nextInt(4) == 0;
        for (int round = 0; round < Scenarios.ROUNDS; round++) {
            startRound(List.of());
            // A transaction takes a few milliseconds, so the fault hits some of them in each of their phases.
            sim.advance(Duration.ofNanos(random.nextInt(25_000_000)));
            if (restores && random.nextInt(4) == 0) {
                restore();
            } else {
                injectFault();
            }
        }
        IntStream.range(1, NODES).forEach(node -> rollout.complete(node, release -> sim.deploy(node, release)));
        sim.advance(Scenarios.QUIET);
        IntStream.range(0, NODES).forEach(node -> Scenarios.assertNothingIsHeld(sim.node(node)));
        workload.check(bank(0));
        IntStream.range(0, NODES).forEach(sim::kill);
        sim.restart(0);
        sim.advance(Duration.ofSeconds(30));
        workload.check(bank(0));
    }

    private Bank bank(int node) {
        return rollout.bank(node, sim.node(node));
    }

    private void startRound(List<Integer> down) {
        var running = new ArrayList<>(IntStream.range(0, NODES).boxed().toList());
        running.removeAll(down);
        for (int i = 0; i < Scenarios.OPERATIONS_PER_ROUND; i++) {
            int node = running.get(random.nextInt(running.size()));
            workload.start(sim.node(node), bank(node));
        }
    }

    /** Nodes answer from their memory until they notice a restore. */
    private void restore() {
        if (random.nextBoolean()) {
            sim.keepSharedJournal();
            return;
        }
        sim.restoreSharedJournal();
        startRound(List.of());
        sim.advance(Duration.ofSeconds(30));
        workload.lostCommits();
    }

    private void injectFault() {
        int node = random.nextInt(NODES);
        switch (random.nextInt(10)) {
            case 0 -> during(node, () -> sim.kill(node), () -> sim.deploy(node, rollout.next(node)));
            case 1 -> during(node, () -> sim.leave(node), () -> sim.deploy(node, rollout.next(node)));
            case 2 -> during(node, () -> sim.pause(node, true), () -> sim.pause(node, false));
            case 3 -> during(node, () -> sim.isolate(node), sim::heal);
            case 4 -> during(node, () -> sim.cutJournal(node, true), () -> sim.cutJournal(node, false));
            case 5, 6 -> during(node, () -> sim.holdUpJournal(0.2), () -> sim.holdUpJournal(0));
            default -> sim.advance(Duration.ofMillis(random.nextInt(300)));
        }
        sim.advance(Duration.ofMillis(random.nextInt(random.nextBoolean() ? 100 : 10_000)));
    }

    /** Starts a round on the other nodes while a fault lasts. */
    private void during(int node, Runnable begin, Runnable end) {
        begin.run();
        sim.advance(Duration.ofMillis(random.nextInt(3_000)));
        startRound(List.of(node));
        sim.advance(Duration.ofMillis(random.nextInt(random.nextBoolean() ? 500 : 16_000)));
        end.run();
    }
}
