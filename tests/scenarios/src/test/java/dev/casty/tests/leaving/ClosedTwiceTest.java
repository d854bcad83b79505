package dev.casty.tests.leaving;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.ClusterScope;
import dev.casty.testkit.ClusterSimulation;
import org.junit.jupiter.api.Test;

/** Dependency injection containers may close a node that is already closed. */
class ClosedTwiceTest {
    @Test
    void closingANodeAgainReturnsImmediately() {
        ClusterSimulation.run(1, 3, cluster -> {
            TillRef till = cluster.node(0).actor("till", TillRef.spec().scope(ClusterScope.replicas(3)));
            till.ask(new Till.Order(1));

            cluster.node(2).close();
            var afterFirstClose = cluster.now();
            cluster.node(2).close();

            assertThat(cluster.now()).isEqualTo(afterFirstClose);
            assertThat(cluster.node(0).members()).hasSize(2);
        });
    }
}
