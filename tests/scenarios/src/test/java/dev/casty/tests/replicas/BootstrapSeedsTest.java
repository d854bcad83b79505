package dev.casty.tests.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.ClusterSystem;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.history.History;
import dev.casty.testkit.history.Linearizability;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/**
 * Identically configured nodes, each a seed and a founder, start in any order, at any time and across partitions. They
 * must form one cluster, and there must never be two majorities of founders.
 */
class BootstrapSeedsTest {
    private static final int SEEDS = Depth.of(2, 15, 800);
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final Duration RECOVERY = Duration.ofMinutes(3);

    private final History<Record, List<Long>> history = new History<>();
    private final List<CompletableFuture<ClusterSystem>> starts = new ArrayList<>();
    private long numbers;

    @Test
    void oneStartsAloneAndTheOthersJoinIt() {
        Seeds.once(seed -> {
            ClusterSimulation.runFromNothing(seed, 3, cluster -> {
                for (int number = 0; number < 3; number++) {
                    var start = cluster.start(number);
                    assertThat(cluster.await(TIMEOUT, start::isDone))
                            .as("node %d has started", number)
                            .isTrue();
                    assertThat(cluster.node(number).members()).hasSize(number + 1);
                }
            });
        });
    }

    @Test
    void nodesThatStartedApartMergeWithoutLosingWrites() {
        Seeds.forEach(SEEDS, seed -> {
            var test = new BootstrapSeedsTest();
            ClusterSimulation.runFromNothing(seed, 2 + (int) (seed % 4), test::play);
            var report = Linearizability.check(test.history.operations(), new TallyModel());
            assertThat(report.isExplained()).as("seed %d: %s", seed, report).isTrue();
        });
    }

    private void play(ClusterSimulation cluster) {
        var random = new SplittableRandom(cluster.seed());
        cutSome(cluster, random);
        for (int number = 0; number < cluster.size(); number++) {
            starts.add(cluster.start(number));
            for (int pause = random.nextInt(4); pause > 0; pause--) {
                cluster.advance(Duration.ofMillis(random.nextInt(15_000)));
                starts.stream().filter(CompletableFuture::isDone).forEach(each -> ask(each.join()));
            }
        }
        cluster.advance(Duration.ofSeconds(random.nextInt(60)));
        starts.stream().filter(CompletableFuture::isDone).forEach(each -> ask(each.join()));
        cluster.heal();
        assertThat(cluster.await(
                        RECOVERY,
                        () -> starts.stream()
                                .allMatch(each ->
                                        each.isDone() && each.join().members().size() == cluster.size())))
                .as("seed %d: all know each other", cluster.seed())
                .isTrue();
        cluster.advance(TIMEOUT);
        for (var each : starts) {
            var tally = tally(each.join());
            history.ask("tally", new Tally.All(), () -> tally.ask(new Tally.All(), TIMEOUT));
        }
    }

    private static void cutSome(ClusterSimulation cluster, SplittableRandom random) {
        for (int from = 0; from < cluster.size(); from++) {
            for (int to = 0; to < from; to++) {
                if (random.nextBoolean()) {
                    cluster.cut(from, to);
                    cluster.cut(to, from);
                }
            }
        }
    }

    private static TallyRef tally(ClusterSystem node) {
        return node.actor("tally", TallyRef.spec().scope(ClusterScope.replicas(3)));
    }

    private void ask(ClusterSystem node) {
        var add = new Tally.AddAndTell(numbers++);
        var tally = tally(node);
        history.askAsync("tally", add, () -> tally.askAsync(add, TIMEOUT));
    }
}
