package dev.casty.cluster.sharedjournal.admission;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.authority.Authority;
import dev.casty.cluster.authority.Register;
import dev.casty.cluster.lease.Lease;
import dev.casty.cluster.lease.RegisterClient;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.ownership.AddressBook.Listing;
import dev.casty.cluster.simulated.SimulatedTransport;
import dev.casty.cluster.simulated.VirtualScheduler;
import dev.casty.cluster.transport.Lane;
import dev.casty.cluster.transport.Transport;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** The cases of admission that a simulation of whole nodes can't produce: missing markers, and unsolicited frames. */
class DiscoveryTest {
    private static final long PERIOD = 1_000_000_000;
    private static final long LEASE = 3 * PERIOD;

    private final VirtualScheduler agenda = new VirtualScheduler();
    private final SimulatedTransport network = SimulatedTransport.first(agenda);
    private final Database original = new Database();
    private long lastUid;

    private static final class Database implements Authority {
        private final Map<String, Register> registers = new HashMap<>();
        private final Map<Long, Listing> listings = new HashMap<>();

        Database copy() {
            var copy = new Database();
            copy.registers.putAll(registers);
            copy.listings.putAll(listings);
            return copy;
        }

        @Override
        public CompletableFuture<Register> read(String name) {
            return CompletableFuture.completedFuture(registers.getOrDefault(name, Register.EMPTY));
        }

        @Override
        public CompletableFuture<Register> change(String name, long version, byte[] value) {
            registers.putIfAbsent(name, new Register(1, value));
            return read(name);
        }
    }

    /** A node that renews its lease. Without a discovery, it writes no marker and processes every frame. */
    private final class TestNode implements Transport.Receiver, Discovery.Membership {
        private final SimulatedTransport transport = network.another();
        private final Peer self = new Peer(transport.address(), ++lastUid);
        private final Database database;
        private final Discovery discovery;
        private final List<Peer> heard = new ArrayList<>();
        private final List<NodeAddress> introduced = new ArrayList<>();

        TestNode(Database database, boolean lacksDiscovery, long nanosUntilListed, String... classes) {
            this.database = database;
            var markers = new ProcessMarkers(
                    self.uid(), () -> List.of(classes), new RegisterClient(database, transport.loop()), () -> 0);
            discovery = lacksDiscovery ? null : new Discovery(self, transport, markers, this, PERIOD, LEASE);
            transport.start(self, this);
            if (nanosUntilListed == 0) {
                renew(0);
            } else {
                agenda.after(nanosUntilListed, () -> renew(0));
            }
            if (discovery != null) {
                discovery.start();
            }
            advance(PERIOD / 10);
        }

        private void renew(long beat) {
            database.listings.put(self.uid(), new Listing(self.uid(), self.address(), new Lease(1, beat, false, 0)));
            agenda.after(LEASE / 4, () -> renew(beat + 1));
        }

        void ping(TestNode other) {
            transport.send(other.self.address(), Lane.CONTROL, Unpooled.buffer().writeByte(1));
        }

        @Override
        public void received(Peer from, Lane lane, ByteBuf frame) {
            if (discovery == null || discovery.accepts(from, lane, frame)) {
                heard.add(from);
            }
        }

        @Override
        public void replay(Peer from, Lane lane, ByteBuf frame) {
            received(from, lane, frame);
        }

        @Override
        public void findListings(Consumer<List<Listing>> found) {
            found.accept(List.copyOf(database.listings.values()));
        }

        @Override
        public boolean isListed() {
            return database.listings.containsKey(self.uid());
        }

        @Override
        public boolean remembers(Peer peer) {
            return false;
        }

        @Override
        public void introduceTo(NodeAddress address) {
            introduced.add(address);
        }

        @Override
        public void usesAnotherJournal(NodeAddress address) {}

        @Override
        public void connected(Peer peer) {}

        @Override
        public void refused(NodeAddress address) {}
    }

    private void advance(long nanos) {
        agenda.runUntil(agenda.now() + nanos);
    }

    private TestNode start(Database database) {
        return new TestNode(database, false, 0);
    }

    private TestNode withoutMarker(Database database) {
        return new TestNode(database, true, 0);
    }

    @Test
    void nodesMeetWithoutWaitingForALeaseRenewal() {
        var first = start(original);
        var second = start(original);

        assertThat(second.introduced).containsExactly(first.self.address());
    }

    @Test
    void nodesThatStartTogetherMeetAsSoonAsTheyAreListed() {
        var first = new TestNode(original, false, PERIOD / 3);
        var second = new TestNode(original, false, PERIOD / 3);

        advance(PERIOD);

        assertThat(first.introduced).contains(second.self.address());
    }

    @Test
    void aNodeWithoutAMarkerIsNeitherContactedNorHeard() {
        var node = start(original);
        var other = withoutMarker(original);

        other.ping(node);
        advance(10 * LEASE);

        assertThat(node.introduced).isEmpty();
        assertThat(node.heard).isEmpty();
    }

    @Test
    void aCopyFindsTheOriginalStaleAndNeverJoinsIt() {
        var node = start(original);
        var copy = start(original.copy());
        assertThat(copy.discovery.isStale(node.self.address())).isFalse();

        advance(10 * LEASE);

        assertThat(node.heard).isEmpty();
        assertThat(copy.introduced).isEmpty();
        assertThat(copy.discovery.isStale(node.self.address())).isTrue();
    }

    @Test
    void aCopyIgnoresTheOriginalAlthoughItHasItsMarker() {
        var node = start(original);
        var copy = start(original.copy());
        advance(LEASE);

        node.ping(copy);
        advance(10 * LEASE);

        assertThat(copy.heard).isEmpty();
    }

    @Test
    void aNodeWithoutAClassInCommonIsRefusedBeforeItContactsAnyone() {
        var shop = new TestNode(original, false, 0, "Cart", "Wallet");
        var tickets = new TestNode(original, false, 100 * LEASE, "Ticket");
        var newerShop = new TestNode(original, false, 100 * LEASE, "Ticket", "Wallet");
        advance(LEASE);

        assertThat(tickets.discovery.refusal().orElseThrow())
                .contains("another application", "[Cart, Wallet]", "[Ticket]");
        assertThat(tickets.introduced).isEmpty();
        assertThat(newerShop.discovery.refusal()).isEmpty();
        assertThat(newerShop.introduced).contains(shop.self.address());
    }
}
