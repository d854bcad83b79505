package dev.casty.cluster.messaging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.link.ActorAddress;
import dev.casty.cluster.link.ItemKind;
import dev.casty.cluster.simulated.LinkedNode;
import dev.casty.cluster.simulated.VirtualScheduler;
import dev.casty.cluster.wire.Primitives;
import dev.casty.runtime.actor.host.Barrier;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RemoteBarriersTest {
    private static final ActorAddress ACTOR = new ActorAddress.Named("cart");
    private static final long SECOND = 1_000_000_000;

    private final VirtualScheduler agenda = new VirtualScheduler();
    private final LinkedNode here = LinkedNode.first(agenda);
    private final LinkedNode there = here.another();
    private final RemoteBarriers barriers = new RemoteBarriers();
    private final RemoteBarriers others = new RemoteBarriers();
    /** The barriers that have arrived but have not been reached. */
    private final List<Barrier> waiting = new ArrayList<>();

    private int reached;
    private int comparisons;

    /** Counts how often a search visits it. */
    private final class CountingBarrier extends Barrier {
        CountingBarrier() {
            super(() -> reached++);
        }

        @Override
        public boolean equals(Object other) {
            comparisons++;
            return this == other;
        }

        @Override
        public int hashCode() {
            return System.identityHashCode(this);
        }
    }

    @BeforeEach
    void connect() {
        there.onItem((from, item) -> {
            assertThat(item.readByte()).isEqualTo((byte) ItemKind.BARRIER);
            waiting.add(others.arrived(from, Primitives.readVarint(item)));
        });
        here.onItem((from, item) -> {
            assertThat(item.readByte()).isEqualTo((byte) ItemKind.REACHED);
            barriers.reached(from, item);
        });
        barriers.send(here.to(there), ACTOR, new Barrier(() -> reached++));
        agenda.runUntil(SECOND);
    }

    @Test
    void aBarrierIsReachedWhenThePeerConfirmsIt() {
        assertThat(reached).isZero();
        assertThat(barriers.isEmpty()).isFalse();

        waiting.getFirst().reach();
        agenda.runUntil(2 * SECOND);

        assertThat(reached).isOne();
        assertThat(barriers.isEmpty()).isTrue();
    }

    /** A node sends one barrier for each actor that moves. */
    @Test
    void completingABarrierDoesNotSearchTheOthers() {
        int count = 500;
        for (int i = 1; i < count; i++) {
            barriers.send(here.to(there), ACTOR, new CountingBarrier());
        }
        agenda.runUntil(2 * SECOND);

        waiting.subList(count / 2, count).forEach(Barrier::reach);
        agenda.runUntil(3 * SECOND);
        barriers.failed(here.to(there));

        assertThat(reached).isEqualTo(count);
        assertThat(barriers.isEmpty()).isTrue();
        assertThat(comparisons).isLessThanOrEqualTo(count);
    }

    @Test
    void theNoActorAddressSurvivesARoundTrip() {
        var out = Unpooled.buffer();

        RemoteBarriers.NO_ACTOR.write(out);

        assertThat(ActorAddress.read(out)).isEqualTo(RemoteBarriers.NO_ACTOR);
        assertThat(out.isReadable()).isFalse();
    }

    @Test
    void barriersToADeadNodeAreReached() {
        barriers.failed(here.to(there));

        assertThat(reached).isOne();
    }
}
