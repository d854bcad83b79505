package dev.casty.cluster.storage;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.view.MembershipView;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Maps storage IDs to the peers that have announced them, and back. Confined to the event loop unless stated otherwise.
 */
public final class PeerStorages {
    /** How many journals of departed peers have their last address remembered. */
    private static final int MAX_FORMER = 1_000;

    private final Peer self;
    private final MembershipView view;
    private final Predicate<Peer> mayBeMain;
    private final Map<Long, Peer> peers = new HashMap<>();
    /** Read by any thread. */
    private final Map<Peer, StorageAnnouncement> announcements = new ConcurrentHashMap<>();
    /** Oldest first. */
    private final LinkedHashMap<Long, NodeAddress> formerAddresses = new LinkedHashMap<>();

    public PeerStorages(Peer self, MembershipView view, Predicate<Peer> mayBeMain) {
        this.mayBeMain = mayBeMain;
        this.self = self;
        this.view = view;
    }

    public void onAnnouncement(Peer peer, StorageAnnouncement announcement) {
        var previous = peers.put(announcement.storageId(), peer);
        if (previous != null) {
            announcements.remove(previous);
        }
        announcements.put(peer, announcement);
        formerAddresses.remove(announcement.storageId());
    }

    /** Forgets a peer that will not return. */
    public void forget(Peer peer) {
        var announcement = announcements.remove(peer);
        if (announcement != null && peers.remove(announcement.storageId(), peer) && announcement.hasJournal()) {
            formerAddresses.put(announcement.storageId(), peer.address());
            if (formerAddresses.size() > MAX_FORMER) {
                formerAddresses.pollFirstEntry();
            }
        }
    }

    /** Returns the live peer with this storage ID, or null. */
    public @Nullable Peer livePeer(long storageId) {
        var peer = peers.get(storageId);
        return peer != null && (peer.equals(self) || view.isLive(peer)) ? peer : null;
    }

    /**
     * Returns whether a peer can own shards, hold replicas and vote: it is alive, has the role {@code main}, and its
     * journal is not stale.
     */
    public boolean isActive(long storageId) {
        var peer = livePeer(storageId);
        var announcement = peer == null ? null : announcements.get(peer);
        return announcement != null && !announcement.isStale() && mayBeMain.test(peer);
    }

    /** Returns whether a journal appears to be lost: it is inactive, and a node with a journal is at its address. */
    public boolean isReplaced(long storageId) {
        var address = addressOf(storageId);
        return address != null && !isActive(storageId) && hasJournalAt(address);
    }

    private @Nullable NodeAddress addressOf(long storageId) {
        var peer = peers.get(storageId);
        return peer == null ? formerAddresses.get(storageId) : peer.address();
    }

    public String ownName() {
        return self.address().toString();
    }

    /** Describes a storage ID for logs and reports, by its current or last address. */
    public String nameOf(long storageId) {
        var address = addressOf(storageId);
        if (address == null) {
            return "the node with journal " + Long.toHexString(storageId);
        }
        return isReplaced(storageId) ? "the former journal of " + address : address.toString();
    }

    /** Returns the storage IDs of the {@linkplain #isActive active} peers. */
    public Set<Long> activeIds() {
        return peers.keySet().stream().filter(this::isActive).collect(Collectors.toSet());
    }

    /** Returns the storage IDs of the peers that remain in the cluster: active and on the roster, or only stalled. */
    public Set<Long> remainingIds(LongPredicate onRoster) {
        return peers.entrySet().stream()
                .filter(each -> mayBeMain.test(each.getValue()))
                .filter(each ->
                        (isActive(each.getKey()) && onRoster.test(each.getKey())) || view.isStalled(each.getValue()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** Returns the active storage IDs that, according to their announcement, have yet to be added to the roster. */
    public Set<Long> newIds() {
        return announcements.entrySet().stream()
                .filter(each ->
                        each.getValue().isNew() && isActive(each.getValue().storageId()))
                .map(each -> each.getValue().storageId())
                .collect(Collectors.toSet());
    }

    /** Returns a peer's storage ID, or 0 if it has not announced one. */
    public long storageIdOf(Peer peer) {
        var announcement = announcements.get(peer);
        return announcement == null ? 0 : announcement.storageId();
    }

    /** Returns whether all live peers have announced their storage ID. */
    public boolean allAnnounced() {
        return view.others().stream().allMatch(this::hasAnnounced);
    }

    public boolean hasAnnounced(Peer peer) {
        return announcements.containsKey(peer);
    }

    /** Returns the live peers that have announced their storage ID. */
    public List<Peer> announcedPeers() {
        return view.others().stream().filter(this::hasAnnounced).toList();
    }

    /** Returns whether the node with this storage ID has a journal that survives a restart. */
    public boolean hasJournal(long storageId) {
        var peer = peers.get(storageId);
        var announcement = peer == null ? null : announcements.get(peer);
        return announcement != null && announcement.hasJournal();
    }

    /** Returns whether this node, or a live peer with a journal, is at the address. */
    public boolean hasJournalAt(NodeAddress address) {
        return self.address().equals(address)
                || announcements.entrySet().stream()
                        .anyMatch(each -> each.getValue().hasJournal()
                                && each.getKey().address().equals(address)
                                && view.isLive(each.getKey()));
    }
}
