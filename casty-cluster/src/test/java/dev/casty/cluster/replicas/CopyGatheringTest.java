package dev.casty.cluster.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.simulated.Agenda;
import dev.casty.cluster.simulated.SimulatedLoop;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CopyGatheringTest {
    private static final String KEY = "one-3:/cart";
    private static final long SECOND = 1_000_000_000;

    private final Agenda agenda = new Agenda();
    private final CopyGathering gathering = new CopyGathering(new SimulatedLoop(agenda));
    private int begun;

    @Test
    void theCallbackRunsOnceWhenAllNodesHaveResponded() {
        gathering.await(KEY, Set.of(1L, 2L), () -> begun++);
        gathering.heard(KEY, 1);
        assertThat(begun).isZero();

        gathering.heard(KEY, 2);
        agenda.runUntil(SECOND);
        assertThat(begun).isOne();
    }

    @Test
    void theCallbackRunsAfterTheTimeoutIfANodeIsSilent() {
        gathering.await(KEY, Set.of(1L, 2L), () -> begun++);
        gathering.heard(KEY, 1);
        agenda.runUntil(SECOND);

        assertThat(begun).isOne();
    }

    @Test
    void theCallbackRunsImmediatelyIfThereAreNoOtherNodes() {
        gathering.await(KEY, Set.of(), () -> begun++);

        assertThat(begun).isOne();
    }
}
