package dev.casty.cluster.messaging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.link.ActorAddress;
import dev.casty.cluster.link.ItemKind;
import dev.casty.cluster.simulated.Agenda;
import dev.casty.cluster.simulated.LinkedNode;
import dev.casty.cluster.wire.Primitives;
import dev.casty.runtime.host.Barrier;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class BarriersTest {
    private static final ActorAddress ACTOR = new ActorAddress.Named("cart");
    private static final long SECOND = 1_000_000_000;

    private final Agenda agenda = new Agenda();
    private final LinkedNode here = LinkedNode.first(agenda);
    private final LinkedNode there = here.another();
    private final Barriers barriers = new Barriers();
    private final Barriers others = new Barriers();
    /** The barriers that have arrived but have not been reached. */
    private final List<Barrier> waiting = new ArrayList<>();

    private int reached;

    @BeforeEach
    void connect() {
        there.onItem((from, item) -> {
            assertThat(item.readByte()).isEqualTo((byte) ItemKind.BARRIER);
            waiting.add(others.arrived(from, Primitives.readNumber(item)));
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

    @Test
    void theNoActorAddressSurvivesARoundTrip() {
        var out = Unpooled.buffer();

        Barriers.NOBODY.write(out);

        assertThat(ActorAddress.read(out)).isEqualTo(Barriers.NOBODY);
        assertThat(out.isReadable()).isFalse();
    }

    @Test
    void barriersToADeadNodeAreReached() {
        barriers.failed(here.to(there));

        assertThat(reached).isOne();
    }
}
