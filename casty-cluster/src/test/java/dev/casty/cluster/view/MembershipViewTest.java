package dev.casty.cluster.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.MemberEvent.Kind;
import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.membership.MembershipChange;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.membership.SwimSettings;
import dev.casty.cluster.simulated.SimulatedTransport;
import dev.casty.cluster.simulated.VirtualScheduler;
import dev.casty.cluster.transport.Lane;
import dev.casty.cluster.transport.Transport;
import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MembershipViewTest {
    private static final long SECOND = 1_000_000_000;
    private static final SwimSettings SETTINGS = new SwimSettings(SECOND, SECOND / 2, 3, 5, 3600 * SECOND);

    private final VirtualScheduler agenda = new VirtualScheduler();
    private final Node first = new Node(SimulatedTransport.first(agenda));
    private final Node second = new Node(first.transport.another());
    private final Node third = new Node(first.transport.another());

    private static final class Node implements Transport.Receiver, MembershipView.Listener {
        private final SimulatedTransport transport;
        private final Peer self;
        private final MembershipView view;
        private final List<MembershipChange> changes = new ArrayList<>();

        Node(SimulatedTransport transport) {
            this.transport = transport;
            int number = transport.address().port();
            self = new Peer(transport.address(), number);
            view = new MembershipView(transport, self, SETTINGS, new SplittableRandom(number), this);
            transport.start(self, this);
        }

        @Override
        public void received(Peer from, Lane lane, ByteBuf frame) {
            view.received(from, frame);
        }

        @Override
        public void connected(Peer peer) {}

        @Override
        public void refused(NodeAddress address) {}

        @Override
        public void suspected(Peer peer) {}

        @Override
        public void changed(MembershipChange change) {
            changes.add(change);
        }
    }

    @BeforeEach
    void join() {
        first.view.join(List.of());
        second.view.join(List.of(first.self.address()));
        third.view.join(List.of(first.self.address()));
        agenda.runUntil(10 * SECOND);
    }

    @Test
    void allNodesAgreeOnMembersAndHomeNodes() {
        assertThat(third.view.members()).containsExactlyInAnyOrder(first.self, second.self, third.self);
        assertThat(third.view.others()).containsExactlyInAnyOrder(first.self, second.self);
        for (int number = 0; number < 100; number++) {
            var name = "cart-" + number;
            assertThat(second.view.homeOf(name)).isEqualTo(first.view.homeOf(name));
            assertThat(third.view.preferenceOf(name, 2)).hasSize(2).startsWith(first.view.homeOf(name));
        }
    }

    @Test
    void aDeadNodeIsRemovedFromTheRing() {
        third.transport.cut(true);
        agenda.runUntil(60 * SECOND);

        assertThat(first.changes).contains(new MembershipChange(Kind.FAILED, third.self));
        assertThat(first.view.isLive(third.self)).isFalse();
        assertThat(first.view.liveAt(third.self.address())).isNull();
        assertThat(first.view.preferenceOf("cart", 3)).containsExactlyInAnyOrder(first.self, second.self);
        assertThat(first.view.remembers(third.self)).isTrue();
    }
}
