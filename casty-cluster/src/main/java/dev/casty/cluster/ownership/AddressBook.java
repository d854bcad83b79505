package dev.casty.cluster.ownership;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.authority.Authority;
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
    private final Registers registers;
    /** The journal generation in which the address was written; -1 before that. */
    private long enteredIn = -1;

    /** The address and lease of a node that has not left. */
    public record Listing(long store, NodeAddress address, Lease lease) {}

    /** Creates the address book for the node with the given storage ID and advertised address. */
    public AddressBook(long self, NodeAddress address, Authority authority, Loop loop) {
        this.self = self;
        this.address = address;
        registers = new Registers(authority, loop);
    }

    private static String register(long store) {
        return "address/" + Long.toHexString(store);
    }

    /** Publishes this node's address once per journal generation. Call again if the authority doesn't respond. */
    public void enter(long generation) {
        if (enteredIn == generation) {
            return;
        }
        var written = address.toString().getBytes(StandardCharsets.UTF_8);
        registers.read(register(self), register -> {
            if (register != null && register.holds(written)) {
                enteredIn = generation;
            } else if (register != null) {
                registers.change(
                        register(self),
                        register.version(),
                        written,
                        result -> enteredIn = result != null && result.holds(written) ? generation : -1);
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
        registers.read(StoreList.REGISTER, register -> {
            var stores = register == null || register.version() == 0
                    ? List.<Long>of()
                    : StoreList.of(register).stores().stream()
                            .filter(each -> each != self && !isKnown.test(each))
                            .toList();
            new Search(stores.size(), found).begin(stores);
        });
    }

    private final class Search {
        private final Consumer<List<Listing>> found;
        private final List<Listing> listings = new ArrayList<>();
        private int left;

        Search(int stores, Consumer<List<Listing>> found) {
            left = stores;
            this.found = found;
        }

        void begin(List<Long> stores) {
            if (stores.isEmpty()) {
                found.accept(List.of());
            }
            for (long each : stores) {
                registers.read(Lease.register(each), lease -> {
                    if (lease == null || Lease.of(lease).ended()) {
                        looked();
                    } else {
                        readAddress(each, Lease.of(lease));
                    }
                });
            }
        }

        private void readAddress(long store, Lease lease) {
            registers.read(register(store), register -> {
                if (register != null && register.version() > 0) {
                    var place = NodeAddress.parse(new String(register.value(), StandardCharsets.UTF_8));
                    listings.add(new Listing(store, place, lease));
                }
                looked();
            });
        }

        private void looked() {
            if (--left == 0) {
                found.accept(List.copyOf(listings));
            }
        }
    }
}
