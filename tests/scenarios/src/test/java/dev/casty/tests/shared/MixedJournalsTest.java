package dev.casty.tests.shared;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.cluster.ClusterSystem;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.SharedMemoryJournal;
import dev.casty.tests.patience.PatientCluster;
import org.junit.jupiter.api.Test;

/** Nodes with different kinds of journals would have two actors of one name. */
class MixedJournalsTest {
    @Test
    void aNodeWithAnotherKindOfJournalFailsToStartWithTheReason() {
        try (var node = ClusterSystem.start(
                PatientCluster.config().journal(new SharedMemoryJournal()).build())) {
            var other = PatientCluster.config()
                    .seeds(node.address())
                    .journal(new MemoryJournal())
                    .build();

            assertThatThrownBy(() -> ClusterSystem.start(other))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("give all nodes the same kind of journal");
        }
    }
}
