package dev.casty.tests.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.AskException;
import dev.casty.cluster.ClusterScope;
import dev.casty.testkit.ClusterSimulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Repair of the replicas of a dead node while their actors are idle. */
class LostDiskTest {
    private static final int ACTORS = 20;
    /** A third of {@code replaceAfter} in a simulation. */
    private static final Duration SOON = Duration.ofSeconds(10);

    private static List<TallyRef> tallies(ClusterSimulation cluster) {
        return IntStream.range(0, ACTORS)
                .mapToObj(each ->
                        cluster.node(0).actor("tally-" + each, TallyRef.spec().scope(ClusterScope.replicas(3))))
                .toList();
    }

    private static void fill(ClusterSimulation cluster) {
        tallies(cluster).forEach(each -> each.ask(new Tally.AddAndTell(7)));
        Recovery.await(cluster, cluster.size());
    }

    private static void comeBackEmpty(ClusterSimulation cluster, int node) {
        cluster.loseJournal(node);
        cluster.restart(node);
    }

    @Test
    void replicasCountAsMissingAsSoonAsTheNodeIsGone() {
        ClusterSimulation.run(1, 3, cluster -> {
            fill(cluster);
            cluster.kill(2);
            cluster.advance(SOON);

            assertThat(Recovery.missingCopies(cluster.node(0))).isPositive();
            assertThat(Recovery.missingCopies(cluster.node(1))).isPositive();
        });
    }

    @Test
    void replicasAreRebuiltImmediatelyIfTheNodeReturnsWithAnEmptyDisk() {
        ClusterSimulation.run(2, 4, cluster -> {
            fill(cluster);
            for (int node : List.of(3, 2)) {
                cluster.kill(node);
                comeBackEmpty(cluster, node);
                cluster.advance(SOON);
            }

            assertThat(tallies(cluster))
                    .allSatisfy(each -> assertThat(each.ask(new Tally.All())).containsExactly(7L));
        });
    }

    @Test
    void anAskFailsWithInstructionsIfTwoOfThreeReplicasAreLost() {
        ClusterSimulation.run(3, 5, cluster -> {
            fill(cluster);
            List.of(3, 4).forEach(cluster::kill);
            List.of(3, 4).forEach(each -> comeBackEmpty(cluster, each));
            cluster.advance(Duration.ofMinutes(1));

            var refusals = new ArrayList<String>();
            for (var each : tallies(cluster)) {
                try {
                    each.ask(new Tally.All(), Duration.ofMinutes(1));
                } catch (AskException e) {
                    refusals.add(e.getMessage());
                }
            }

            assertThat(refusals)
                    .isNotEmpty()
                    .allSatisfy(each -> assertThat(each)
                            .contains("the former journal of node-3", "the former journal of node-4", "rescue"));
            assertThat(IntStream.range(0, cluster.size())
                            .map(each -> Recovery.missingCopies(cluster.node(each)))
                            .sum())
                    .isPositive();
        });
    }
}
