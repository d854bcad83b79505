package dev.casty.cluster.link;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.simulated.LinkedNode;
import dev.casty.cluster.simulated.SimulatedThreads;
import dev.casty.cluster.simulated.VirtualScheduler;
import dev.casty.runtime.actor.host.ActorEndpoint;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RemoteBackpressureTest {
    private static final ActorAddress FULL = new ActorAddress.Exported(1);
    private static final long SECOND = 1_000_000_000;

    private final VirtualScheduler agenda = new VirtualScheduler();
    private final LinkedNode here = LinkedNode.first(agenda);
    private final LinkedNode there = here.another();
    private final List<Integer> asked = new ArrayList<>();
    private int waits;

    private record Actor(String path) implements ActorEndpoint {
        @Override
        public void deliver(Object element) {
            throw new AssertionError();
        }

        @Override
        public void deadLetter(Object message, String reason) {
            throw new AssertionError();
        }
    }

    private RemoteBackpressure goingOnAfter(int most) {
        var made = new RemoteBackpressure[1];
        var threads = SimulatedThreads.thatWaitFor(() -> {
            agenda.runUntil(agenda.now() + SECOND);
            if (++waits == most) {
                made[0].resume(FULL);
            }
        });
        made[0] = new RemoteBackpressure(here.transport().loop(), threads, here.to(there));
        return made[0];
    }

    @Test
    void aSenderWaitsUntilAFullMailboxHasCapacity() {
        var backpressure = goingOnAfter(3);
        backpressure.pause(FULL);

        assertThat(backpressure.await(FULL, new Actor("/full"), "a message")).isTrue();
        assertThat(waits).isEqualTo(3);
    }

    @Test
    void aBlockedSenderPeriodicallyAsksToResume() {
        there.onItem((from, item) -> asked.add((int) item.readByte()));
        var backpressure = goingOnAfter(3);
        backpressure.pause(FULL);
        backpressure.await(FULL, new Actor("/full"), "a message");

        assertThat(asked).isNotEmpty().containsOnly(ItemKind.RESUME_QUERY);
    }

    @Test
    void sendersToOtherActorsAreNotBlocked() {
        var backpressure = goingOnAfter(1);
        backpressure.pause(FULL);

        assertThat(backpressure.await(new ActorAddress.Exported(2), new Actor("/free"), "a message"))
                .isTrue();
        assertThat(waits).isZero();
    }
}
