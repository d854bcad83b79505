package dev.casty.cluster.replicated.eventual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.simulated.SimulatedLoop;
import dev.casty.cluster.simulated.VirtualScheduler;
import java.util.Set;
import org.junit.jupiter.api.Test;

class VersionCollectorTest {
    private static final String KEY = "one-3:/cart";
    private static final long SECOND = 1_000_000_000;

    private final VirtualScheduler agenda = new VirtualScheduler();
    private final VersionCollector collector = new VersionCollector(new SimulatedLoop(agenda));
    private int callbacks;

    @Test
    void theCallbackRunsOnceWhenAllNodesHaveResponded() {
        collector.await(KEY, Set.of(1L, 2L), () -> callbacks++);
        collector.onResponse(KEY, 1);
        assertThat(callbacks).isZero();

        collector.onResponse(KEY, 2);
        agenda.runUntil(SECOND);
        assertThat(callbacks).isOne();
    }

    @Test
    void theCallbackRunsAfterTheTimeoutIfANodeIsSilent() {
        collector.await(KEY, Set.of(1L, 2L), () -> callbacks++);
        collector.onResponse(KEY, 1);
        agenda.runUntil(SECOND);

        assertThat(callbacks).isOne();
    }

    @Test
    void theCallbackRunsImmediatelyIfThereAreNoOtherNodes() {
        collector.await(KEY, Set.of(), () -> callbacks++);

        assertThat(callbacks).isOne();
    }
}
