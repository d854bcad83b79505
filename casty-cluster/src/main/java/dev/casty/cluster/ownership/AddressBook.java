package dev.casty.cluster.ownership;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.authority.Authority;
import dev.casty.cluster.authority.Register;
import dev.casty.cluster.lease.Lease;
import dev.casty.cluster.lease.RegisterClient;
import dev.casty.cluster.transport.Loop;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/**
 * Publishes this node's address in a register and looks up those of the other nodes, so that nodes on a shared journal
 * find each other without seeds. Runs on the loop.
 */
public final class AddressBook {
    private final long self;
    private final NodeAddress address;
    private final RegisterClient registers;
    /** The journal generation in which the address was written; -1 before that. */
    private long publishedIn = -1;

    /** The address and lease of a node that has not left. */
    public record Listing(long store, NodeAddress address, Lease lease) {}

    /** Creates the address book for the node with the given storage ID and advertised address. */
    public AddressBook(long self, NodeAddress address, Authority authority, Loop loop) {
        this.self = self;
        this.address = address;
        registers = new RegisterClient(authority, loop);
    }

    static String register(long store) {
        return "address/" + Long.toHexString(store);
    }

    static NodeAddress addressIn(Register register) {
        return NodeAddress.parse(new String(register.value(), StandardCharsets.UTF_8));
    }

    /** Publishes this node's address once per journal generation. Call again if the authority doesn't respond. */
    public void publish(long generation) {
        if (publishedIn == generation) {
            return;
        }
        var encoded = address.toString().getBytes(StandardCharsets.UTF_8);
        registers.read(register(self), register -> {
            if (register != null && register.holds(encoded)) {
                publishedIn = generation;
            } else if (register != null) {
                registers.change(
                        register(self),
                        register.version(),
                        encoded,
                        result -> publishedIn = result != null && result.holds(encoded) ? generation : -1);
            }
        });
    }

    /**
     * Lists the nodes that are not known to have left.
     *
     * @param isKnown selects the storage IDs to skip
     * @param found receives an empty list if the authority doesn't respond
     */
    public void find(LongPredicate isKnown, Consumer<List<Listing>> found) {
        registers.read(StorageRoster.REGISTER, register -> {
            var stores = register == null || register.version() == 0
                    ? List.<Long>of()
                    : StorageRoster.of(register).stores().stream()
                            .filter(each -> each != self && !isKnown.test(each))
                            .toList();
            new Search(stores.size(), found).start(stores);
        });
    }

    private final class Search {
        private final Consumer<List<Listing>> found;
        private final List<Listing> listings = new ArrayList<>();
        private int remaining;

        Search(int stores, Consumer<List<Listing>> found) {
            remaining = stores;
            this.found = found;
        }

        void start(List<Long> stores) {
            if (stores.isEmpty()) {
                found.accept(List.of());
            }
            for (long each : stores) {
                registers.read(Lease.register(each), lease -> {
                    if (lease == null || Lease.of(lease).ended()) {
                        onStoreDone();
                    } else {
                        readAddress(each, Lease.of(lease));
                    }
                });
            }
        }

        private void readAddress(long store, Lease lease) {
            registers.read(register(store), register -> {
                if (register != null && register.version() > 0) {
                    listings.add(new Listing(store, addressIn(register), lease));
                }
                onStoreDone();
            });
        }

        private void onStoreDone() {
            if (--remaining == 0) {
                found.accept(List.copyOf(listings));
            }
        }
    }
}
