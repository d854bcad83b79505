package dev.casty.tests.transactions;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.testkit.ClusterSimulation;
import org.junit.jupiter.api.Test;

class UnsupportedStorageTest {
    @Test
    void replicasRefuseTransactionsByName() {
        ClusterSimulation.run(
                1,
                3,
                sim -> assertThatThrownBy(() -> sim.node(0).transaction(NoteRef.of(sim.node(0), 1)))
                        .isInstanceOf(UnsupportedOperationException.class)
                        .hasMessageContaining("replicas"));
    }
}
