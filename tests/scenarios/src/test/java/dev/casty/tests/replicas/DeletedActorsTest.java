package dev.casty.tests.replicas;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorStoppedException;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.Consistency;
import dev.casty.cluster.node.DefaultClusterSystem;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.testkit.ClusterSimulation;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Cleanup after the state of a replicated actor is deleted. */
class DeletedActorsTest {
    private static TallyRef tally(ClusterSimulation cluster, int node, int number) {
        return cluster.node(node).actor("tally-" + number, TallyRef.spec().scope(ClusterScope.replicas(3)));
    }

    @Test
    void allNodesForgetDeletedActorsAndOldRefsFail() {
        ClusterSimulation.run(1, 3, cluster -> {
            var refs = IntStream.range(0, 12)
                    .mapToObj(each -> tally(cluster, each % 3, each))
                    .toList();
            refs.forEach(each -> each.ask(new Tally.Add(1)));
            assertThat(known(cluster)).isEqualTo(12);
            refs.forEach(each -> each.ask(new Tally.Delete()));
            cluster.advance(Duration.ofSeconds(10));
            assertThat(known(cluster)).isZero();
            for (var each : refs) {
                assertThatThrownBy(() -> each.ask(new Tally.Add(2))).isInstanceOf(ActorStoppedException.class);
            }
            assertThat(tally(cluster, 0, 1).ask(new Tally.AddAndTell(3))).containsExactly(3L);
        });
    }

    @Test
    void aNameCanBeRespawnedRightAfterItsDeletion() {
        Seeds.forEach(Depth.scaled(40), seed -> {
            for (var level : Consistency.values()) {
                ClusterSimulation.run(
                        seed,
                        3,
                        cluster ->
                                deleteAndSpawn(cluster, ClusterScope.replicas(3).consistency(level)));
            }
            ClusterSimulation.runWithSharedJournal(seed, 3, cluster -> deleteAndSpawn(cluster, ClusterScope.cluster()));
        });
    }

    /** Uses each node in turn, so that the actor is local once and remote twice. */
    private static void deleteAndSpawn(ClusterSimulation cluster, ClusterScope scope) {
        cluster.delay(Duration.ofMillis(1), Duration.ofMillis(1));
        var spec = TallyRef.spec().scope(scope);
        for (int node = 0; node < cluster.size(); node++) {
            cluster.node(node).actor("tally", spec).ask(new Tally.Add(1));
        }
        for (int node = 0; node < cluster.size(); node++) {
            cluster.node(node).actor("tally", spec).ask(new Tally.Delete());

            assertThat(cluster.node(node).actor("tally", spec).ask(new Tally.AddAndTell(2)))
                    .containsExactly(2L);
        }
    }

    private static int known(ClusterSimulation cluster) {
        return IntStream.range(0, cluster.size())
                .map(each -> ((DefaultClusterSystem) cluster.node(each)).node().knownActors())
                .sum();
    }
}
