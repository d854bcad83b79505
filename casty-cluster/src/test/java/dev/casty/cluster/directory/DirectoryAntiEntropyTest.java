package dev.casty.cluster.directory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.directory.Registration.State;
import dev.casty.cluster.link.ItemKind;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.membership.SwimSettings;
import dev.casty.cluster.routing.EncodedSpec;
import dev.casty.cluster.simulated.LinkedNode;
import dev.casty.cluster.simulated.VirtualScheduler;
import dev.casty.cluster.view.MembershipView;
import io.netty.buffer.ByteBuf;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class DirectoryAntiEntropyTest {
    private static final long SECOND = 1_000_000_000;
    private static final SwimSettings SWIM = new SwimSettings(SECOND, SECOND / 2, 3, 5, 3600 * SECOND);

    private final VirtualScheduler agenda = new VirtualScheduler();
    private final Node here = new Node(LinkedNode.first(agenda));
    private final Node there = new Node(here.node.another());

    private static final class Node {
        private final LinkedNode node;
        private final Directory directory = new Directory();
        private final DirectoryAntiEntropy comparisons;

        Node(LinkedNode node) {
            this.node = node;
            var random = new SplittableRandom(1);
            var view = new MembershipView(node.transport(), node.self(), SWIM, random, null);
            var loop = node.transport().loop();
            comparisons = new DirectoryAntiEntropy(
                    directory,
                    new HandoffTracker(view, loop),
                    new DirectoryGossip(node.links(), view, loop, random, 3),
                    node.links(),
                    loop,
                    5 * SECOND);
            node.onItem(this::received);
        }

        private void received(PeerLink from, ByteBuf item) {
            switch (item.readByte()) {
                case ItemKind.COMPARE -> comparisons.compare(from, item);
                case ItemKind.COMPARED -> comparisons.compared(from, item);
                case ItemKind.REGISTERED -> directory.merge(Registration.read(item), 0);
                default -> throw new AssertionError();
            }
        }

        void register(String name, long version) {
            var spec = new EncodedSpec("Cart", new byte[0], true);
            directory.merge(new Registration(name, spec, node.self(), version, State.ACTIVE), 0);
        }
    }

    @Test
    void twoDirectoriesAreEqualAfterAnExchange() {
        here.register("of-both", 1);
        here.register("of-here", 1);
        there.register("of-both", 2);
        there.register("of-there", 1);
        here.comparisons.compareWith(there.node.self());
        there.comparisons.compareWith(here.node.self());
        agenda.runUntil(SECOND);

        assertThat(here.comparisons.isSynced()).isTrue();
        assertThat(here.directory.sums()).isEqualTo(there.directory.sums());
        assertThat(here.directory.size()).isEqualTo(3);
        assertThat(here.directory.find("of-both").orElseThrow().version()).isEqualTo(2);
    }
}
