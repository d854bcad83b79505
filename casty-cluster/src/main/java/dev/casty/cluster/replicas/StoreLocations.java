package dev.casty.cluster.replicas;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.view.MembershipView;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Maps storage IDs to the peers that have announced them, and back. Confined to the event loop unless stated otherwise.
 */
public final class StoreLocations {
    /** How many journals of departed peers have their last address remembered. */
    private static final int MAX_FORMER = 1_000;

    private final Peer self;
    private final MembershipView view;
    private final Map<Long, Peer> peers = new HashMap<>();
    /** Read by any thread. */
    private final Map<Peer, StoreAnnouncement> stores = new ConcurrentHashMap<>();
    /** Oldest first. */
    private final LinkedHashMap<Long, NodeAddress> formerPlaces = new LinkedHashMap<>();

    StoreLocations(Peer self, MembershipView view) {
        this.self = self;
        this.view = view;
    }

    void announced(Peer peer, StoreAnnouncement announcement) {
        var before = peers.put(announcement.store(), peer);
        if (before != null) {
            stores.remove(before);
        }
        stores.put(peer, announcement);
        formerPlaces.remove(announcement.store());
    }

    /** Forgets a peer that will not return. */
    void forget(Peer peer) {
        var announced = stores.remove(peer);
        if (announced != null && peers.remove(announced.store(), peer) && announced.hasJournal()) {
            formerPlaces.put(announced.store(), peer.address());
            if (formerPlaces.size() > MAX_FORMER) {
                formerPlaces.pollFirstEntry();
            }
        }
    }

    /** Returns the live peer with this storage ID, or null. */
    public @Nullable Peer liveWith(long store) {
        var peer = peers.get(store);
        return peer != null && (peer.equals(self) || view.isLive(peer)) ? peer : null;
    }

    /** Returns whether a peer can own shards, hold replicas and vote: it is alive and its journal is not stale. */
    boolean takesPart(long store) {
        var peer = liveWith(store);
        var announced = peer == null ? null : stores.get(peer);
        return announced != null && !announced.isOutdated();
    }

    /** Returns whether a journal appears to be lost: it is inactive, and a node with a journal is at its address. */
    boolean isReplaced(long store) {
        var place = placeOf(store);
        return place != null && !takesPart(store) && hasJournalAt(place);
    }

    private @Nullable NodeAddress placeOf(long store) {
        var peer = peers.get(store);
        return peer == null ? formerPlaces.get(store) : peer.address();
    }

    String ownName() {
        return self.address().toString();
    }

    /** Describes a storage ID for logs and reports, by its current or last address. */
    String nameOf(long store) {
        var place = placeOf(store);
        if (place == null) {
            return "the node with journal " + Long.toHexString(store);
        }
        return isReplaced(store) ? "the former journal of " + place : place.toString();
    }

    /** Returns the storage IDs of the {@linkplain #takesPart active} peers. */
    Set<Long> live() {
        return peers.keySet().stream().filter(this::takesPart).collect(Collectors.toSet());
    }

    /** Returns the active storage IDs that, according to their announcement, have yet to be added to the roster. */
    Set<Long> newOnes() {
        return stores.entrySet().stream()
                .filter(each ->
                        each.getValue().isNew() && takesPart(each.getValue().store()))
                .map(each -> each.getValue().store())
                .collect(Collectors.toSet());
    }

    /** Returns a peer's storage ID, or 0 if it has not announced one. */
    long of(Peer peer) {
        var announced = stores.get(peer);
        return announced == null ? 0 : announced.store();
    }

    List<Peer> others() {
        return view.others();
    }

    /** Returns whether all live peers have announced their storage ID. */
    boolean allAnnounced() {
        return view.others().stream().allMatch(stores::containsKey);
    }

    boolean knowsCharters(Peer peer) {
        var announced = stores.get(peer);
        return announced != null && announced.knowsCharters();
    }

    List<Peer> readersOfCharters() {
        return view.others().stream().filter(this::knowsCharters).toList();
    }

    /** Returns whether a peer answers inspection requests. Thread-safe. */
    public boolean answersInquiries(Peer peer) {
        var announced = stores.get(peer);
        return announced != null && announced.answersInquiries();
    }

    boolean allKnowCharters() {
        return view.others().stream().allMatch(this::knowsCharters);
    }

    /** Returns whether the node with this storage ID has a journal that survives a restart. */
    boolean isJournal(long store) {
        var peer = peers.get(store);
        var announced = peer == null ? null : stores.get(peer);
        return announced != null && announced.hasJournal();
    }

    /** Returns whether this node, or a live peer with a journal, is at the address. */
    boolean hasJournalAt(NodeAddress place) {
        return self.address().equals(place)
                || stores.entrySet().stream()
                        .anyMatch(each -> each.getValue().hasJournal()
                                && each.getKey().address().equals(place)
                                && view.isLive(each.getKey()));
    }
}
