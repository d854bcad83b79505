package dev.casty.cluster.sharding;

import dev.casty.cluster.hosting.CoordinatedHosting;
import dev.casty.cluster.link.Introduction;
import dev.casty.cluster.link.ItemKind;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.link.PeerLinks;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.ownership.StoreNetwork;
import dev.casty.cluster.placement.StoreProfile;
import dev.casty.cluster.routing.ConstructorsInUse;
import dev.casty.cluster.routing.ProgramCompatibility;
import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.storage.PeerStorages;
import dev.casty.cluster.storage.StorageAnnouncement;
import dev.casty.cluster.wakeup.SingletonMonitor;
import io.netty.buffer.ByteBuf;
import java.util.Optional;
import java.util.Set;

/**
 * Connects shard ownership to the other nodes. It addresses peers by their storage ID, exchanges storage announcements,
 * and passes membership changes to the components that they concern. Confined to the event loop.
 */
public final class ShardNetwork implements StoreNetwork {
    private final PeerStorages storages;
    private final PeerLinks links;
    private final CoordinatedHosting coordinated;
    private final SingletonMonitor singletons;

    private final ProgramCompatibility match;
    private final ShardStorage storage;

    ShardNetwork(
            ShardContext context,
            ShardStorage storage,
            PeerStorages storages,
            CoordinatedHosting coordinated,
            SingletonMonitor singletons) {
        this.storage = storage;
        this.storages = storages;
        this.coordinated = coordinated;
        this.singletons = singletons;

        links = context.links();
        match = context.factory().compatibility();
    }
    // ---- outgoing

    @Override
    public boolean isLive(long storageId) {
        return storages.isActive(storageId);
    }

    @Override
    public boolean isReplaced(long storageId) {
        return storages.isReplaced(storageId);
    }

    @Override
    public Set<Long> liveStores() {
        return storages.activeIds();
    }

    @Override
    public Set<Long> newStores() {
        return storages.newIds();
    }

    @Override
    public StoreProfile ownProfile() {
        return profile(links.introductions().own(), storage.hasJournal());
    }

    @Override
    public Optional<StoreProfile> profileOf(long storageId) {
        return Optional.ofNullable(storages.livePeer(storageId))
                .flatMap(links.introductions()::of)
                .map(each -> profile(each, storages.hasJournal(storageId)));
    }

    private StoreProfile profile(Introduction node, boolean hasJournal) {
        return storage.sharesJournal() ? StoreProfile.SHARED : new StoreProfile(node.zone(), hasJournal);
    }

    @Override
    public String nameOf(long storageId) {
        return storages.nameOf(storageId);
    }

    @Override
    public boolean hasFounders() {
        return storage.hasFounders();
    }

    @Override
    public String ownName() {
        return storages.ownName();
    }

    @Override
    public void askToTake(long storageId, Shard shard) {
        var peer = storages.livePeer(storageId);
        if (peer != null) {
            links.to(peer).send(out -> shard.write(out.writeByte(ItemKind.TAKE)));
        }
    }

    // ---- incoming

    /** Handles a peer's storage announcement. */
    public void onAnnouncement(PeerLink from, ByteBuf item) {
        var announcement = StorageAnnouncement.read(item);
        var constructors = ConstructorsInUse.read(item);
        if (!links.introductions().admit(from.peer(), item) || !storage.peers().admit(from.peer(), announcement)) {
            return;
        }
        storages.onAnnouncement(from.peer(), announcement);

        if (announcement.sharesJournal() != storage.sharesJournal()) {
            match.recordMismatch(
                    "this node keeps its durable actors in " + describeJournal(storage.sharesJournal()) + ", and "
                            + from.peer().address() + " in " + describeJournal(announcement.sharesJournal())
                            + ", so two actors could have the same name: give all nodes the same kind of journal");
        }
        match.onAnnouncement(from.peer(), constructors);
        storage.peers().onReachable(announcement.storageId());
        if (announcement.isStale()) {
            onPeerDead(from.peer());
        }
        storage.peers().onAnnounced(announcement);
    }

    private static String describeJournal(boolean isShared) {
        return isShared ? "a journal that all nodes share" : "a journal of its own";
    }

    /** Handles a request to take over a shard or to move its states, as when another node is leaving. */
    public void onTakeRequest(ByteBuf item) {
        var shard = Shard.read(item);
        var owners = coordinated.owners();
        if (owners == null) {
            return;
        }
        owners.takeAndRebalance(shard, owner -> {
            if (shard.isForSingletons()) {
                singletons.check(shard);
            }
        });
    }

    // ---- membership

    /** Handles a peer that has joined or recovered. */
    public void onPeerUp(Peer peer) {
        announce(peer);
        storage.peers().onReachable(storages.storageIdOf(peer));
    }

    /** Tells a peer about this node's storage and program. */
    public void announce(Peer peer) {
        var owners = coordinated.owners();
        boolean isNew = owners != null && owners.roster().needsAdding();
        var announcement = storage.peers().announcement(isNew);
        var link = links.to(peer);
        links.introductions().introduce(link);
        link.send(out -> {
            announcement.write(out.writeByte(ItemKind.STORE));
            match.write(out);
        });
    }

    /** Handles a peer that is suspected of having failed. */
    public void onPeerSuspected(Peer peer) {
        long other = storages.storageIdOf(peer);
        var owners = coordinated.owners();
        if (other != 0 && owners != null) {
            owners.suspected(other);
        }
    }

    /** Starts the failover from a dead peer. Called after all other components have been notified. */
    public void onPeerDead(Peer peer) {
        onPeerSuspected(peer);
        if (storages.storageIdOf(peer) != 0) {
            singletons.checkAll();
        }
    }

    /** Forgets a peer that will not return. */
    public void forget(Peer peer) {
        storages.forget(peer);
        match.forget(peer);
        links.introductions().forget(peer);
        storage.peers().forget(peer);
    }
}
