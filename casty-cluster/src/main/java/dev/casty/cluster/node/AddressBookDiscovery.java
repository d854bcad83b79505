package dev.casty.cluster.node;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.authority.Authority;
import dev.casty.cluster.ownership.AddressBook;
import dev.casty.cluster.ownership.AddressBook.Listing;
import java.util.List;
import java.util.function.Consumer;

/** Finds peers in the address book of an external coordination store, and registers this node there. */
final class AddressBookDiscovery implements PeerDiscovery {
    private static final int PERIODS_BETWEEN_POLLS = 5;

    private final NodeComponents wiring;
    private final AddressBook book;

    AddressBookDiscovery(NodeComponents wiring, Authority authority) {
        this.wiring = wiring;
        book = new AddressBook(wiring.sharding.storageId(), wiring.self.address(), authority, wiring.loop);
    }

    /** Registers this node once per journal generation, and finds the listed nodes that are not live peers yet. */
    void findListings(long generation, Consumer<List<Listing>> found) {
        book.publish(generation);
        book.find(each -> wiring.sharding.storages().livePeer(each) != null, found);
    }

    static List<NodeAddress> addressesOf(List<Listing> listings) {
        return listings.stream().map(Listing::address).toList();
    }

    @Override
    public void findListed(Consumer<List<NodeAddress>> found) {
        findListings(0, listings -> found.accept(addressesOf(listings)));
    }

    @Override
    public void start() {
        wiring.loop.schedule(wiring.periodNanos(), this::poll);
    }

    /** Other nodes may have started at the same time as this one, or may have been down when it started. */
    private void poll() {
        findListed(found -> {
            if (!found.isEmpty()) {
                wiring.introduceTo(found);
            }
            wiring.loop.schedule(PERIODS_BETWEEN_POLLS * wiring.periodNanos(), this::poll);
        });
    }
}
