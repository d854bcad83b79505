package dev.casty.cluster.messaging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.link.ActorAddress;
import dev.casty.cluster.link.ItemKind;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.simulated.LinkedNode;
import dev.casty.cluster.simulated.VirtualScheduler;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class OverflowQueueTest {
    private static final ActorAddress ACTOR = new ActorAddress.Named("cart");
    private static final long SECOND = 1_000_000_000;

    private final VirtualScheduler agenda = new VirtualScheduler();
    private final LinkedNode here = LinkedNode.first(agenda);
    private final LinkedNode sender = here.another();
    private final List<Integer> told = new ArrayList<>();
    private final List<Long> delivered = new ArrayList<>();
    private int room;
    private final OverflowQueue overflow = new OverflowQueue(here.transport().loop(), mail -> {
        if (room == 0) {
            return false;
        }
        room--;
        return delivered.add(mail.messageId());
    });

    private InboundMessage message(PeerLink from, long number) {
        return new InboundMessage(
                from, 0, 0, Addressing.LOCATED, ACTOR, number, Unpooled.buffer().writeByte(1));
    }

    @BeforeEach
    void fill() {
        sender.onItem((from, item) -> told.add((int) item.readByte()));
        for (long number = 1; number <= 3; number++) {
            assertThat(overflow.add(message(here.to(sender), number))).isTrue();
        }
        agenda.runUntil(SECOND / 2);
    }

    @Test
    void theSenderIsPausedOnce() {
        assertThat(told).containsExactly(ItemKind.PAUSE);
        assertThat(overflow.hasBacklog(ACTOR)).isTrue();
    }

    @Test
    void bufferedMessagesAreDeliveredInOrderBeforeTheSenderResumes() {
        room = 2;
        overflow.onCapacity(ACTOR);
        assertThat(delivered).containsExactly(1L, 2L);
        assertThat(overflow.hasBacklog(ACTOR)).isTrue();

        room = 1;
        overflow.onCapacity(ACTOR);
        agenda.runUntil(SECOND);
        assertThat(delivered).containsExactly(1L, 2L, 3L);
        assertThat(told).containsExactly(ItemKind.PAUSE, ItemKind.RESUME);
    }

    @Test
    void aFloodedActorDoesNotCostOtherActorsTheirMessages() {
        var link = here.to(sender);
        var large = Unpooled.wrappedBuffer(new byte[1024 * 1024]);
        int accepted = 0;
        while (overflow.add(new InboundMessage(link, 0, 0, Addressing.LOCATED, ACTOR, 4, large))) {
            accepted++;
        }

        assertThat(accepted).isEqualTo(OverflowQueue.MAX_BYTES / large.readableBytes() - 1);
        assertThat(overflow.add(
                        new InboundMessage(link, 0, 0, Addressing.LOCATED, new ActorAddress.Named("other"), 5, large)))
                .isTrue();
    }

    @Test
    void aBarrierWaitsForTheBufferedMessages() {
        overflow.afterBacklog(ACTOR, () -> delivered.add(4L));
        room = 3;
        overflow.onCapacity(ACTOR);

        assertThat(delivered).containsExactly(1L, 2L, 3L, 4L);
    }
}
