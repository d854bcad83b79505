package dev.casty.cluster.replicas;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.authority.register.Charter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Tracks which founders are down and for how long. It also remembers their addresses: a node that returns to such an
 * address with a different journal has lost its previous one. Confined to the event loop.
 */
final class AbsentFounders {
    private final long self;
    private final List<NodeAddress> named;
    private final StoreLocations stores;
    private final long replaceAfterNanos;
    private final Map<Long, Long> since = new HashMap<>();
    private final Map<Long, NodeAddress> places = new HashMap<>();

    AbsentFounders(long self, List<NodeAddress> named, StoreLocations stores, long replaceAfterNanos) {
        this.self = self;
        this.named = named;
        this.stores = stores;
        this.replaceAfterNanos = replaceAfterNanos;
    }

    /** Updates the absences and addresses of the current founders. */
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

    /** Returns how many founders were down at the last update. */
    int count() {
        return since.size();
    }

    /** Returns the longest-absent founder that has lost its journal or has been down for too long. */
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
