package dev.casty.tests.refs;

import static dev.casty.tests.patience.SimulatedClusters.nodes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.Consistency;
import dev.casty.testkit.ClusterSimulation;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks that the ref of a clustered actor identifies it by name, regardless of where the ref was obtained. */
class ClusterRefsTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private static final List<ClusterScope> SCOPES = List.of(
            ClusterScope.cluster(),
            ClusterScope.cluster().onThisNode(),
            ClusterScope.replicas(2),
            ClusterScope.replicas(2).consistency(Consistency.ONE),
            ClusterScope.singleton());

    @Test
    void anActorsOwnRefEqualsTheRefsOfOtherNodes() {
        ClusterSimulation.run(1, 2, cluster -> {
            for (var scope : SCOPES) {
                var spec = MirrorRef.spec().scope(scope);
                for (var node : nodes(cluster)) {
                    var known = node.actor(scope.toString(), spec);
                    var own = known.ask(new Mirror.Look(), TIMEOUT);
                    assertThat(own).as("%s", scope).isEqualTo(known).hasSameHashCodeAs(known);
                    assertThat(own.ask(new Mirror.Look(), TIMEOUT)).isEqualTo(known);
                }
            }
        });
    }

    @Test
    void aStoredSelfRefCanBeRemovedWithARefFromAnyNode() {
        ClusterSimulation.run(1, 2, cluster -> {
            var spec = MirrorRef.spec().scope(ClusterScope.cluster());
            for (var node : nodes(cluster)) {
                var own = node.actor("subscriber", spec).ask(new Mirror.Look(), TIMEOUT);
                assertThat(node.actor("board", spec).ask(new Mirror.Show(own), TIMEOUT))
                        .isOne();
            }
            for (var node : nodes(cluster)) {
                var known = node.actor("subscriber", spec);
                assertThat(node.actor("board", spec).ask(new Mirror.Hide(known), TIMEOUT))
                        .isZero();
            }
        });
    }
}
