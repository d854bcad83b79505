package dev.casty.cluster.replicated.coordination;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.storage.PeerStorages;
import dev.casty.cluster.storage.VoterConfig;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Tracks which founders are down and for how long. It also remembers their addresses: a node that returns to such an
 * address with a different journal has lost its previous one. Confined to the event loop.
 */
final class FounderAbsences {
    private final long self;
    private final List<NodeAddress> initialAddresses;
    private final PeerStorages storages;
    private final long replaceAfterNanos;
    private final Map<Long, Long> absentSince = new HashMap<>();
    private final Map<Long, NodeAddress> addresses = new HashMap<>();

    FounderAbsences(long self, List<NodeAddress> initialAddresses, PeerStorages storages, long replaceAfterNanos) {
        this.self = self;
        this.initialAddresses = initialAddresses;
        this.storages = storages;
        this.replaceAfterNanos = replaceAfterNanos;
    }

    /** Updates the absences and addresses of the current founders. */
    void update(VoterConfig voters, long now) {
        absentSince.keySet().retainAll(voters.voters());
        addresses.keySet().retainAll(voters.voters());
        for (int i = 0;
                i < Math.min(initialAddresses.size(), voters.initialVoters().size());
                i++) {
            if (voters.voters().contains(voters.initialVoters().get(i))) {
                addresses.putIfAbsent(voters.initialVoters().get(i), initialAddresses.get(i));
            }
        }
        for (long each : voters.voters()) {
            var peer = storages.livePeer(each);
            if (each == self || storages.isActive(each)) {
                absentSince.remove(each);
            } else {
                absentSince.putIfAbsent(each, now);
            }
            if (peer != null) {
                addresses.put(each, peer.address());
            }
        }
    }

    /** Returns a founder's name. One that this process has never met is named by its configured address. */
    String nameOf(long founder) {
        var address = addresses.get(founder);
        if (founder == self) {
            return storages.ownName();
        }
        return address == null || storages.isReplaced(founder) ? storages.nameOf(founder) : address.toString();
    }

    /** Returns the status of the founders at the last update. */
    FounderStatus status(VoterConfig voters) {
        return new FounderStatus(
                voters.voters().stream().map(this::nameOf).toList(),
                voters.voters().stream()
                        .filter(absentSince::containsKey)
                        .map(this::nameOf)
                        .toList());
    }

    /** Returns the longest-absent founder that has lost its journal or has been down for too long. */
    Optional<Long> nextToReplace(long now) {
        return absentSince.entrySet().stream()
                .filter(each -> hasLostJournal(each.getKey()) || now - each.getValue() > replaceAfterNanos)
                .min(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey);
    }

    private boolean hasLostJournal(long storageId) {
        var address = addresses.get(storageId);
        return address != null && storages.hasJournalAt(address);
    }
}
