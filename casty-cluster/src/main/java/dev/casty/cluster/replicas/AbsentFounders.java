package dev.casty.cluster.replicas;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.authority.register.Charter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Which founders are away, and since when; and where they were, so that a node that comes back there with another journal is known to have lost the one before. On the loop. */
final class AbsentFounders {
    private final long self;
    private final List<NodeAddress> named;
    private final StoreLocations stores;
    private final long replaceAfterNanos;
    private final Map<Long, Long> since = new HashMap<>();
    private final Map<Long, NodeAddress> places = new HashMap<>();

    /**
     * As the node of a store sees them.
     *
     * @param named where the first founders were
     */
    AbsentFounders(long self, List<NodeAddress> named, StoreLocations stores, long replaceAfterNanos) {
        this.self = self;
        this.named = named;
        this.stores = stores;
        this.replaceAfterNanos = replaceAfterNanos;
    }

    /** Looks who is there of these. */
    void look(Charter charter, long now) {
        since.keySet().retainAll(charter.stores());
        places.keySet().retainAll(charter.stores());
        for (int i = 0; i < Math.min(named.size(), charter.first().size()); i++) {
            if (charter.stores().contains(charter.first().get(i))) {
                places.putIfAbsent(charter.first().get(i), named.get(i));
            }
        }
        for (long each : charter.stores()) {
            var peer = stores.liveWith(each);
            if (each == self || stores.takesPart(each)) {
                since.remove(each);
            } else {
                since.putIfAbsent(each, now);
            }
            if (peer != null) {
                places.put(each, peer.address());
            }
        }
    }

    /** How many were away when that was looked at last. */
    int count() {
        return since.size();
    }

    /** One that is to lose its seat: its journal is lost, or it has been away for longer than it may be. */
    Optional<Long> gone(long now) {
        return since.entrySet().stream()
                .filter(each -> hasLostJournal(each.getKey()) || now - each.getValue() > replaceAfterNanos)
                .min(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey);
    }

    private boolean hasLostJournal(long store) {
        var place = places.get(store);
        return place != null && stores.hasJournalAt(place);
    }
}
