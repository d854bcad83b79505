package dev.casty.tests.replicas;

import static dev.casty.tests.patience.SimulatedClusters.eventually;
import static dev.casty.tests.patience.SimulatedClusters.nodes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.ClusterSystem;
import dev.casty.inspect.ClusterReport;
import dev.casty.inspect.ClusterReport.Replica;
import dev.casty.testkit.ClusterSimulation;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The owner of replicated actors reports the replication lag of other nodes. */
class ReplicaProgressTest {
    private static final int CHANGES = 20;

    private static List<Replica> replicas(ClusterSimulation cluster, ClusterSystem owner) {
        return cluster.await(owner.inspector().cluster())
                .map(ClusterReport::replicas)
                .orElseThrow();
    }

    @Test
    void anIsolatedNodeLagsUntilItReconnects() {
        ClusterSimulation.run(1, 3, cluster -> {
            var tally = cluster.node(0).actor("tally", TallyRef.spec().scope(ClusterScope.replicas(3)));
            tally.ask(new Tally.Add(0));
            eventually(
                    cluster,
                    () -> assertThat(nodes(cluster))
                            .anyMatch(each -> replicas(cluster, each).size() == 2));
            int owner = nodes(cluster).stream()
                    .map(each -> replicas(cluster, each).size())
                    .toList()
                    .indexOf(2);
            int cut = (owner + 1) % 3;
            var name = cluster.node(cut).nodeId();

            cluster.isolate(cut);
            var reached = cluster.node(owner).actor("tally", TallyRef.spec().scope(ClusterScope.replicas(3)));
            for (int i = 1; i <= CHANGES; i++) {
                reached.ask(new Tally.Add(i));
            }
            eventually(
                    cluster,
                    () -> assertThat(replicas(cluster, cluster.node(owner)))
                            .filteredOn(each -> each.behind() >= CHANGES)
                            .extracting(Replica::node)
                            .containsExactly(name));

            cluster.heal();
            eventually(
                    cluster,
                    () -> assertThat(replicas(cluster, cluster.node(owner)))
                            .hasSize(2)
                            .allSatisfy(each -> {
                                assertThat(each.behind()).isZero();
                                assertThat(each.changes()).isPositive();
                            }));
        });
    }
}
