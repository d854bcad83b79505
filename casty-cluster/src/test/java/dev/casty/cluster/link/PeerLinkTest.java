package dev.casty.cluster.link;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.simulated.LinkedNode;
import dev.casty.cluster.simulated.VirtualScheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PeerLinkTest {
    private static final long SECOND = 1_000_000_000;

    private final VirtualScheduler agenda = new VirtualScheduler();
    private final LinkedNode here = LinkedNode.first(agenda);
    private final LinkedNode there = here.another();
    private final List<Integer> arrived = new ArrayList<>();

    @BeforeEach
    void listen() {
        there.onItem((from, item) -> {
            item.readByte();
            arrived.add(item.readInt());
        });
    }

    private boolean send(int kind, int number) {
        return here.to(there).send(out -> out.writeByte(kind).writeInt(number));
    }

    @Test
    void itemsArriveInOrder() {
        IntStream.range(0, 10_000).forEach(number -> send(ItemKind.TELL, number));
        agenda.runUntil(SECOND);

        assertThat(arrived)
                .containsExactlyElementsOf(IntStream.range(0, 10_000).boxed().toList());
    }

    @Test
    void unacknowledgedItemsAreAbandonedWhenThePeerIsDeclaredDead() {
        there.transport().cut(true);
        send(ItemKind.TELL, 1);
        agenda.runUntil(SECOND);
        here.to(there).fail();

        assertThat(here.lost()).containsExactly(new byte[] {ItemKind.TELL, 0, 0, 0, 1});
        assertThat(send(ItemKind.TELL, 2)).isFalse();
    }

    @Test
    void awaitedItemsAreSentWhenThePeerRecovers() {
        here.to(there).fail();
        send(ItemKind.STOPPED, 1);
        send(ItemKind.TELL, 2);
        here.to(there).recover();
        agenda.runUntil(SECOND);

        assertThat(arrived).containsExactly(1);
    }

    @Test
    void nothingIsSentAfterClose() {
        send(ItemKind.TELL, 1);
        here.links().close();
        agenda.runUntil(SECOND);

        assertThat(send(ItemKind.TELL, 2)).isFalse();
        assertThat(here.lost()).isEmpty();
    }
}
