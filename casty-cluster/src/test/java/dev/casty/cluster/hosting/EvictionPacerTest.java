package dev.casty.cluster.hosting;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.simulated.SimulatedLoop;
import dev.casty.cluster.simulated.VirtualScheduler;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class EvictionPacerTest {
    private final VirtualScheduler scheduler = new VirtualScheduler();
    private final EvictionPacer pacer = new EvictionPacer(new SimulatedLoop(scheduler));
    private final List<Runnable> started = new ArrayList<>();

    @Test
    void aStepWaitsUntilAnEarlierOneHasEnded() {
        for (int step = 0; step < 4; step++) {
            pacer.submit(EvictionPacer.MAX_ACTORS / 2, started::add);
        }
        assertThat(started).hasSize(2);

        started.getFirst().run();
        started.getFirst().run();
        scheduler.runUntil(EvictionPacer.MAX_STEP_NANOS / 2);

        assertThat(started).hasSize(3);
    }

    @Test
    void aStepThatNeverEndsDoesNotHoldUpTheOthers() {
        pacer.submit(2 * EvictionPacer.MAX_ACTORS, started::add);
        pacer.submit(1, started::add);

        scheduler.runUntil(2 * EvictionPacer.MAX_STEP_NANOS);

        assertThat(started).hasSize(2);
    }
}
