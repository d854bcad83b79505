package dev.casty.tests.transactions.checker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.journal.Journal;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.Simulation;
import java.time.Duration;
import java.util.Random;
import java.util.stream.IntStream;

/** Runs a {@link Workload} under the faults of each kind of storage. */
final class Scenarios {

    static final int ROUNDS = 10;
    static final int OPERATIONS_PER_ROUND = 5;

    /** About three actors. */
    static final long SMALL_BUDGET = 12_000;

    static final Duration QUIET = Duration.ofSeconds(90);

    private Scenarios() {}

    static Workload inOneProcess(long seed, Journal journal) {
        var workload = new Workload(seed);
        var random = new Random(~seed);
        var rollout = new Rollout(seed);
        Simulation.run(seed, journal, sim -> {
            if (random.nextBoolean()) {
                sim.memoryBudget(SMALL_BUDGET);
            }
            sim.slowDisk(Duration.ofMillis(1), Duration.ofMillis(random.nextInt(2, 20)));
            for (int round = 0; round < ROUNDS; round++) {
                IntStream.range(0, OPERATIONS_PER_ROUND)
                        .forEach(any -> workload.start(sim.system(), rollout.bank(0, sim.system())));
                sim.advance(Duration.ofMillis(random.nextInt(80)));
                sim.fillDisk(false);
                switch (random.nextInt(8)) {
                    case 0 -> sim.crash();
                    case 1 -> sim.deploy(rollout.next(0));
                    case 2 -> sim.fillDisk(true);
                    default -> sim.advance(Duration.ofMillis(random.nextInt(400)));
                }
            }
            sim.fillDisk(false);
            sim.advance(QUIET);
            assertNothingIsHeld(sim.system());
            workload.check(rollout.bank(0, sim.system()));
            sim.crash();
            workload.check(rollout.bank(0, sim.system()));
        });
        return workload;
    }

    static Workload inCluster(long seed) {
        var workload = new Workload(seed);
        var rollout = new Rollout(seed);
        ClusterSimulation.runWithSharedJournal(
                seed,
                ClusterScenario.NODES,
                sim -> new ClusterScenario(sim, workload, rollout, new Random(~seed)).run());
        return workload;
    }

    static void assertNothingIsHeld(ActorSystem system) {
        assertThat(system.figures())
                .filteredOn(each -> each.measure().name().equals("casty.transactions.held"))
                .singleElement()
                .satisfies(each -> assertThat(each.value()).isZero());
    }
}
