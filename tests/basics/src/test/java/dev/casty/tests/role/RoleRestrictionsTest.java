package dev.casty.tests.role;

import static dev.casty.tests.patience.SimulatedClusters.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.NodeAddress;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.tests.patience.SimulatedClusters;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RoleRestrictionsTest {
    @Test
    void aNodeThatDeclaresNoRoleHasMain() {
        assertThat(ClusterConfig.local().build().roles()).containsExactly("main");
        assertThat(ClusterConfig.local().client().build().roles()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " gpu", "main,gpu", "${ROLE}"})
    void aMalformedRoleIsRejected(String role) {
        assertThatThrownBy(() -> ClusterConfig.local().roles(role))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("\"" + role + "\"");
    }

    @Test
    void aNodeWithoutMainHasNoJournalAndIsNoFounder() {
        var self = new NodeAddress("127.0.0.1", 7001);

        assertThatThrownBy(ClusterConfig.local().roles("gpu").journal(new MemoryJournal())::build)
                .hasMessageContaining("must not have a journal");
        assertThatThrownBy(ClusterConfig.local().port(7001).client().founders(self)::build)
                .hasMessageContaining("must not be a founder");
    }

    @Test
    void anActorWithARoleIsNeitherASingletonNorPinnedElsewhere() {
        ClusterSimulation.run(1, 3, cluster -> {
            var node = cluster.node(0);
            var spec = EncoderRef.spec();

            assertThatThrownBy(() -> node.actor("one", spec.scope(ClusterScope.singleton())))
                    .hasMessageContaining("singletons run on the nodes with the role main");
            assertThatThrownBy(() ->
                            node.actor("here", spec.scope(ClusterScope.cluster().onThisNode())))
                    .hasMessageContaining("needs the role gpu");
        });
    }

    @Test
    void concurrentSpawnsFromAllNodesCreateOneActorInTheRole() {
        Seeds.forEach(
                Depth.scaled(20),
                seed -> ClusterSimulation.run(seed, 3, cluster -> {
                    var gpus = List.of(cluster.join(Set.of("gpu")), cluster.join(Set.of("gpu")));
                    eventually(
                            cluster,
                            () -> assertThat(SimulatedClusters.nodes(cluster))
                                    .allMatch(each -> each.members().size() == 5));

                    var replies = SimulatedClusters.nodes(cluster).stream()
                            .map(each -> each.actor("encoder", EncoderRef.spec().scope(ClusterScope.cluster()))
                                    .askAsync(new EncoderOp.Encode()))
                            .toList();
                    var receipts = replies.stream().map(cluster::await).toList();

                    assertThat(receipts).extracting(Encoder.Receipt::number).containsExactlyInAnyOrder(1, 2, 3, 4, 5);
                    assertThat(receipts.getFirst().node())
                            .isIn(gpus.stream()
                                    .map(each -> cluster.node(each).name())
                                    .toList());
                }));
    }
}
