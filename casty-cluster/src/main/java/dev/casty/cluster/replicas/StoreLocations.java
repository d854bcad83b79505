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

/** Which process has which store, as they have said themselves. On the loop. */
final class StoreLocations {
    /** Of so many journals whose processes are gone it is remembered where they were. */
    private static final int MAX_FORMER = 1_000;

    private final Peer self;
    private final MembershipView view;
    private final Map<Long, Peer> peers = new HashMap<>();
    /** Any thread may look for one. */
    private final Map<Peer, StoreAnnouncement> stores = new ConcurrentHashMap<>();
    /** The oldest first. */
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

    /** The process will not come back. */
    void forget(Peer peer) {
        var announced = stores.remove(peer);
        if (announced != null && peers.remove(announced.store(), peer) && announced.hasJournal()) {
            formerPlaces.put(announced.store(), peer.address());
            if (formerPlaces.size() > MAX_FORMER) {
                formerPlaces.pollFirstEntry();
            }
        }
    }

    /** The process that has a store, if it seems to live. */
    @Nullable
    Peer liveWith(long store) {
        var peer = peers.get(store);
        return peer != null && (peer.equals(self) || view.isLive(peer)) ? peer : null;
    }

    /** Whether another store can own shards, have copies and vote: its process seems to live, and has not found it outdated. */
    boolean takesPart(long store) {
        var peer = liveWith(store);
        var announced = peer == null ? null : stores.get(peer);
        return announced != null && !announced.isOutdated();
    }

    /** Whether a journal is lost, as far as anybody can tell: it takes no part, and a node with a journal is where it was. */
    boolean isReplaced(long store) {
        var place = placeOf(store);
        return place != null && !takesPart(store) && hasJournalAt(place);
    }

    private @Nullable NodeAddress placeOf(long store) {
        var peer = peers.get(store);
        return peer == null ? formerPlaces.get(store) : peer.address();
    }

    /** Where this node is, for people. */
    String ownName() {
        return self.address().toString();
    }

    /** Where a store is or was last, for people. */
    String nameOf(long store) {
        var place = placeOf(store);
        if (place == null) {
            return "the node of the journal " + Long.toHexString(store);
        }
        return isReplaced(store) ? "the former journal of " + place : place.toString();
    }

    /** The stores that {@linkplain #takesPart take part}. */
    Set<Long> live() {
        return peers.keySet().stream().filter(this::takesPart).collect(Collectors.toSet());
    }

    /** Those of them that have yet to be added to the list of all, as they have said. */
    Set<Long> newOnes() {
        return stores.entrySet().stream()
                .filter(each ->
                        each.getValue().isNew() && takesPart(each.getValue().store()))
                .map(each -> each.getValue().store())
                .collect(Collectors.toSet());
    }

    /** The store of a process; 0 if it has not said. */
    long of(Peer peer) {
        var announced = stores.get(peer);
        return announced == null ? 0 : announced.store();
    }

    /** The other processes that seem to live. */
    List<Peer> others() {
        return view.others();
    }

    /** Whether all that seem to live have said which store they have. */
    boolean allAnnounced() {
        return view.others().stream().allMatch(stores::containsKey);
    }

    /** Whether a process understands that founders change. */
    boolean knowsCharters(Peer peer) {
        var announced = stores.get(peer);
        return announced != null && announced.knowsCharters();
    }

    /** Those of the others that seem to live and do. */
    List<Peer> readersOfCharters() {
        return view.others().stream().filter(this::knowsCharters).toList();
    }

    /** Whether programs that look into nodes can ask a process. Any thread. */
    boolean answersInquiries(Peer peer) {
        var announced = stores.get(peer);
        return announced != null && announced.answersInquiries();
    }

    /** Whether all that seem to live do. */
    boolean allKnowCharters() {
        return view.others().stream().allMatch(this::knowsCharters);
    }

    /** Whether the store with this number is a journal. */
    boolean isJournal(long store) {
        var peer = peers.get(store);
        var announced = peer == null ? null : stores.get(peer);
        return announced != null && announced.hasJournal();
    }

    /** Whether another node that seems to live has a journal there, or this node is there. */
    boolean hasJournalAt(NodeAddress place) {
        return self.address().equals(place)
                || stores.entrySet().stream()
                        .anyMatch(each -> each.getValue().hasJournal()
                                && each.getKey().address().equals(place)
                                && view.isLive(each.getKey()));
    }
}
