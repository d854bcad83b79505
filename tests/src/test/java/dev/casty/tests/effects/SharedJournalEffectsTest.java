package dev.casty.tests.effects;

import dev.casty.cluster.ClusterScope;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.testkit.ClusterSimulation;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Like {@link ClusterEffectsTest}, but for unreplicated actors on a shared journal, which can also fail. */
class SharedJournalEffectsTest {
    private static final int NODES = 4;
    private static final int FAULTS = 3;
    private static final long SEEDS = Depth.of(2, 6, 240);
    private static final Duration QUIET = Duration.ofSeconds(10);

    /** Returns a random fault that {@code true} starts and {@code false} ends. The clients use node 0. */
    private static Consumer<Boolean> fault(ClusterSimulation cluster, SplittableRandom random) {
        int node = 1 + random.nextInt(NODES - 1);
        return switch (random.nextInt(8)) {
            case 0 -> between(() -> cluster.kill(node), () -> cluster.restart(node));
            case 1 -> between(() -> cluster.leave(node), () -> cluster.restart(node));
            case 2 -> on -> cluster.pause(node, on);
            case 3 -> between(() -> cluster.isolate(node), cluster::heal);
            case 4 -> on -> cluster.cutJournal(node, on);
            case 5 -> cluster::stopJournal;
            case 6 -> on -> cluster.holdUpJournal(on ? 0.1 : 0);
            default ->
                on -> {
                    cluster.loss(on ? 0.05 : 0);
                    cluster.duplication(on ? 0.05 : 0);
                };
        };
    }

    private static Consumer<Boolean> between(Runnable begin, Runnable end) {
        return on -> (on ? begin : end).run();
    }

    /** Runs one seed, and throws an {@link AssertionError} if a guarantee is violated. */
    static void run(long seed) {
        var random = new SplittableRandom(seed);
        var office = new EffectsWorkload(random, ClusterScope.cluster());
        ClusterSimulation.runWithSharedJournal(seed, NODES, cluster -> {
            office.open(cluster.node(0));
            for (int each = 0; each < FAULTS; each++) {
                var fault = fault(cluster, random);
                office.task(cluster.node(0), cluster.now());
                fault.accept(true);
                office.work(cluster);
                fault.accept(false);
                cluster.advance(QUIET);
            }
            cluster.advance(Duration.ofSeconds(90));
            office.check(cluster.node(0), cluster::now);
        });
    }

    @Test
    void remindersAndDeliveriesTakeEffectExactlyOnce() {
        Seeds.forEach(SEEDS, seed -> run(seed));
    }
}
