package dev.casty.cluster.link;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.simulated.Agenda;
import dev.casty.cluster.simulated.LinkedNode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PeerLinkTest {
    private static final long SECOND = 1_000_000_000;

    private final Agenda agenda = new Agenda();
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

    private boolean say(int kind, int number) {
        return here.to(there).say(out -> out.writeByte(kind).writeInt(number));
    }

    @Test
    void itemsArriveInOrder() {
        IntStream.range(0, 10_000).forEach(number -> say(ItemKind.TELL, number));
        agenda.runUntil(SECOND);

        assertThat(arrived)
                .containsExactlyElementsOf(IntStream.range(0, 10_000).boxed().toList());
    }

    @Test
    void unacknowledgedItemsAreAbandonedWhenThePeerIsDeclaredDead() {
        there.transport().cut(true);
        say(ItemKind.TELL, 1);
        agenda.runUntil(SECOND);
        here.to(there).fail();

        assertThat(here.lost()).containsExactly(new byte[] {ItemKind.TELL, 0, 0, 0, 1});
        assertThat(say(ItemKind.TELL, 2)).isFalse();
    }

    @Test
    void awaitedItemsAreSentWhenThePeerRecovers() {
        here.to(there).fail();
        say(ItemKind.STOPPED, 1);
        say(ItemKind.TELL, 2);
        here.to(there).recover();
        agenda.runUntil(SECOND);

        assertThat(arrived).containsExactly(1);
    }

    @Test
    void nothingIsSentAfterClose() {
        say(ItemKind.TELL, 1);
        here.links().end();
        agenda.runUntil(SECOND);

        assertThat(say(ItemKind.TELL, 2)).isFalse();
        assertThat(here.lost()).isEmpty();
    }
}
