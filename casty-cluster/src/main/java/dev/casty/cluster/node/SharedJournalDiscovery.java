package dev.casty.cluster.node;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.authority.Authority;
import dev.casty.cluster.lease.RegisterClient;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.ownership.AddressBook.Listing;
import dev.casty.cluster.sharedjournal.admission.ClusterIdCheck;
import dev.casty.cluster.sharedjournal.admission.Discovery;
import dev.casty.cluster.sharedjournal.admission.ProcessMarkers;
import dev.casty.cluster.transport.ConnectFailure;
import dev.casty.cluster.transport.Lane;
import dev.casty.journal.OpenSharedJournal;
import dev.casty.spi.ActorType;
import io.netty.buffer.ByteBuf;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Finds peers in a shared journal, and admits only those that use the same journal. It connects the checks of the
 * {@code admission} package to the rest of the node. Runs on the event loop.
 */
final class SharedJournalDiscovery implements PeerDiscovery, Discovery.Membership {
    private static final ConnectFailure ANOTHER_JOURNAL = new ConnectFailure(
            ConnectFailure.Kind.NOT_LISTENING, "the node there uses another copy of the shared journal");

    private final NodeComponents wiring;
    private final OpenSharedJournal journal;
    private final AddressBookDiscovery addressBook;
    private final ClusterIdCheck clusterId;
    private final Discovery discovery;
    /** The addresses that the journal listed before this node started. */
    private volatile List<NodeAddress> listed = List.of();

    SharedJournalDiscovery(NodeComponents wiring, StorageMode.WithSharedJournal mode, String configuredId) {
        this.wiring = wiring;
        journal = mode.view().journal();
        addressBook = new AddressBookDiscovery(wiring, mode.authority());
        var self = wiring.self;
        // Not the configured authority, if there is one: the journal itself is what has to be checked.
        var registers = new RegisterClient(Authority.in(journal), wiring.loop);
        clusterId = new ClusterIdCheck(configuredId, self.address().toString(), registers, wiring.loop);
        discovery = new Discovery(
                self,
                wiring.transport,
                new ProcessMarkers(self.uid(), wiring.match::identifyingClasses, registers, journal::generation),
                this,
                wiring.periodNanos(),
                wiring.settings.leaseNanos());
    }

    ClusterIdCheck clusterId() {
        return clusterId;
    }

    @Override
    public void findListed(Consumer<List<NodeAddress>> found) {
        findListings(listings -> {
            listed = AddressBookDiscovery.addressesOf(listings);
            found.accept(listed);
        });
    }

    /** The journal may be a copy, so the nodes that it lists are left to the discovery, even if they are seeds. */
    @Override
    public List<NodeAddress> unverified() {
        return listed;
    }

    @Override
    public boolean isStale(NodeAddress address) {
        return discovery.isStale(address);
    }

    @Override
    public boolean admits(Peer from, Lane lane, ByteBuf frame) {
        return discovery.accepts(from, lane, frame);
    }

    @Override
    public Optional<String> foreignJournal() {
        return clusterId.refusal().or(discovery::refusal);
    }

    @Override
    public void whenPermitted(Runnable task) {
        clusterId.whenAccepted(task);
    }

    @Override
    public void start() {
        clusterId.whenAccepted(discovery::start);
    }

    @Override
    public void findListings(Consumer<List<Listing>> found) {
        clusterId.whenRead(() -> {
            if (clusterId.refusal().isPresent()) {
                found.accept(List.of());
            } else {
                addressBook.findListings(journal.generation(), found);
            }
        });
    }

    /** A node without the role {@code main} is never listed, but the others know it once it has met one that is. */
    @Override
    public boolean isListed() {
        if (!wiring.roles.isMain()) {
            return !wiring.roles.membersWith(ActorType.MAIN_ROLE).isEmpty();
        }
        var owners = wiring.sharding.owners();
        return owners != null && owners.roster().contains(wiring.self.uid());
    }

    @Override
    public boolean remembers(Peer peer) {
        return wiring.view.remembers(peer);
    }

    @Override
    public void introduceTo(NodeAddress address) {
        wiring.introduceTo(List.of(address));
    }

    @Override
    public void replay(Peer from, Lane lane, ByteBuf frame) {
        wiring.peers.received(from, lane, frame);
    }

    @Override
    public void usesAnotherJournal(NodeAddress address) {
        wiring.peers.connectFailed(address, ANOTHER_JOURNAL);
    }
}
