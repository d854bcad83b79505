package dev.casty.cluster.hosting;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.simulated.SimulatedLoop;
import dev.casty.cluster.simulated.VirtualScheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class EvictionPacerTest {
    private static final long SECOND = 1_000_000_000;

    private final VirtualScheduler scheduler = new VirtualScheduler();
    private final EvictionPacer pacer = new EvictionPacer(new SimulatedLoop(scheduler));
    private final List<AtomicInteger> started = new ArrayList<>();

    private void submit(int actors) {
        var remaining = new AtomicInteger(actors);
        pacer.submit(actors, () -> started.add(remaining), remaining::get);
    }

    @Test
    void aStepWaitsUntilAnEarlierOneHasEnded() {
        for (int step = 0; step < 4; step++) {
            submit(EvictionPacer.MAX_ACTORS / 2);
        }
        scheduler.runUntil(SECOND / 2);
        assertThat(started).hasSize(2);

        started.getFirst().set(0);
        scheduler.runUntil(SECOND);

        assertThat(started).hasSize(3);
    }

    @Test
    void oneBlockedActorDoesNotHoldUpOtherSteps() {
        submit(2 * EvictionPacer.MAX_ACTORS);
        submit(1);

        started.getFirst().set(1);
        scheduler.runUntil(SECOND / 2);

        assertThat(started).hasSize(2);
    }

    @Test
    void aSlowStepKeepsItsCapacityUntilItStopsMakingProgress() {
        submit(2 * EvictionPacer.MAX_ACTORS);
        submit(1);
        for (int halfSeconds = 1; halfSeconds <= 10; halfSeconds++) {
            started.getFirst().decrementAndGet();
            scheduler.runUntil(halfSeconds * SECOND / 2);
        }
        assertThat(started).hasSize(1);

        scheduler.runUntil(7 * SECOND);

        assertThat(started).hasSize(2);
    }
}
