package dev.casty.tests.effects;

import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.Consistency;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.tests.replicas.Recovery;
import java.time.Duration;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Checks that reminders fire once and in order, and that deliveries take effect exactly once, despite node failures and
 * without a message to reactivate the actors.
 */
@Slow
class ClusterEffectsTest {
    private static final int NODES = 4;
    private static final int FAULTS = 3;
    private static final long SEEDS = Depth.of(1, 3, 240);
    private static final Duration QUIET = Duration.ofSeconds(10);

    /**
     * Injects a fault into a node, runs a few tasks and ends the fault. Node 0 is spared because the clients use it.
     */
    private static void fault(ClusterSimulation cluster, EffectsWorkload office, SplittableRandom random) {
        int node = 1 + random.nextInt(NODES - 1);
        switch (random.nextInt(7)) {
            case 0 -> {
                cluster.kill(node);
                office.work(cluster);
                cluster.restart(node);
            }
            case 2 -> {
                cluster.pause(node, true);
                office.work(cluster);
                cluster.pause(node, false);
            }
            case 3 -> {
                cluster.isolate(node);
                office.work(cluster);
                cluster.heal();
            }
            case 1 -> {
                cluster.leave(node);
                office.work(cluster);
                cluster.restart(node);
            }
            case 4 -> {
                Recovery.await(cluster, NODES);
                cluster.kill(node);
                cluster.loseJournal(node);
                office.work(cluster);
                cluster.restart(node);
                Recovery.await(cluster, NODES);
            }
            case 5 -> {
                for (int each = 1; each < NODES; each++) {
                    cluster.leave(each);
                    office.task(cluster.node(0), cluster.now());
                    cluster.restart(each);
                    Recovery.await(cluster, NODES);
                }
            }
            default -> {
                cluster.loss(0.05);
                cluster.duplication(0.05);
                office.work(cluster);
                cluster.loss(0);
                cluster.duplication(0);
            }
        }
    }

    /** Runs one seed, and throws an {@link AssertionError} if a guarantee is violated. */
    static void run(long seed, Consistency consistency) {
        var random = new SplittableRandom(seed);
        var office = new EffectsWorkload(random, ClusterScope.replicas(3).consistency(consistency));
        ClusterSimulation.run(seed, NODES, cluster -> {
            office.open(cluster.node(0));
            for (int fault = 0; fault < FAULTS; fault++) {
                fault(cluster, office, random);
                cluster.advance(QUIET);
            }
            cluster.advance(Duration.ofSeconds(90));
            office.check(cluster.node(0), cluster::now);
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"QUORUM", "ALL"})
    void remindersAndDeliveriesTakeEffectExactlyOnce(Consistency consistency) {
        Seeds.forEach(SEEDS, seed -> run(seed, consistency));
    }

    /**
     * With {@code ONE}, a node's changes may be lost with the node or diverge from another node's. That must not affect
     * work that starts later.
     */
    @Test
    void workStartedAfterTheFaultsTakesEffectOnceEvenIfEarlierWritesWereLost() {
        Seeds.forEach(SEEDS, seed -> {
            var random = new SplittableRandom(seed);
            var office = new EffectsWorkload(random, ClusterScope.replicas(3).consistency(Consistency.ONE));
            ClusterSimulation.run(seed, NODES, cluster -> {
                office.open(cluster.node(0));
                for (int fault = 0; fault < FAULTS; fault++) {
                    fault(cluster, office, random);
                    cluster.advance(QUIET);
                }
                cluster.advance(Duration.ofSeconds(90));
                office.checkNewWork(cluster);
            });
        });
    }
}
