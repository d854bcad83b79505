package dev.casty.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.DevelopmentCluster;
import dev.casty.depth.Depth;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Starts as many nodes as one machine can run, or only a few in a quick build. */
class ManyNodesTest {
    private static final int NODES = Math.min(100, 3 + Depth.scaled(57));

    @Test
    void allNodesFindEachOtherAndTheirActors() {
        try (var cluster = DevelopmentCluster.start(
                NODES, config -> config.askTimeout(Duration.ofMinutes(1)).suspicionMultiplier(50))) {
            for (var node : cluster.nodes()) {
                LedgerRef ledger = node.actor("ledger", LedgerRef.spec("all").scope(ClusterScope.cluster()));
                ledger.ask(new Ledger.Note(node.nodeId(), 1));
            }
            LedgerRef ledger =
                    cluster.node(0).actor("ledger", LedgerRef.spec("all").scope(ClusterScope.cluster()));
            for (var node : cluster.nodes()) {
                assertThat(ledger.ask(new Ledger.Notes(node.nodeId()))).hasSize(1);
            }
        }
    }
}
