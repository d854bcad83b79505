package dev.casty.cluster.node;

import dev.casty.cluster.coordination.EmbeddedAuthority;
import dev.casty.cluster.eventual.EventualReplication;
import dev.casty.cluster.hosting.CoordinatedReplication;
import dev.casty.cluster.link.Capability;
import dev.casty.cluster.link.ItemKind;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.link.PeerLinks;
import dev.casty.cluster.link.Protocol1;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.ownership.StoreNetwork;
import dev.casty.cluster.quorum.ReplicationCodec;
import dev.casty.cluster.quorum.ReplicationMessage;
import dev.casty.cluster.quorum.Shard;
import dev.casty.cluster.routing.ConstructorsInUse;
import dev.casty.cluster.routing.ProgramCompatibility;
import dev.casty.cluster.storage.PeerStorages;
import dev.casty.cluster.storage.StorageAnnouncement;
import dev.casty.cluster.wakeup.SingletonMonitor;
import io.netty.buffer.ByteBuf;
import java.util.Set;

/**
 * Carries replication traffic between nodes. It addresses peers by their storage ID, exchanges storage announcements,
 * and passes incoming messages and membership changes to the replication components. Confined to the event loop.
 */
public final class ReplicaNetwork implements StoreNetwork {
    private final EmbeddedAuthority authority;
    private final PeerStorages storages;
    private final PeerLinks links;
    private final CoordinatedReplication coordinated;
    private final EventualReplication eventual;
    private final SingletonMonitor singletons;
    private final ScopeConflictCheck scopes;
    private final ProgramCompatibility match;
    private final StorageMode mode;
    private boolean stale;

    ReplicaNetwork(
            EmbeddedAuthority authority,
            PeerStorages storages,
            PeerLinks links,
            CoordinatedReplication coordinated,
            EventualReplication eventual,
            SingletonMonitor singletons,
            ScopeConflictCheck scopes,
            ProgramCompatibility match,
            StorageMode mode) {
        this.mode = mode;
        this.authority = authority;
        this.storages = storages;
        this.links = links;
        this.coordinated = coordinated;
        this.eventual = eventual;
        this.singletons = singletons;
        this.scopes = scopes;
        this.match = match;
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
    public String nameOf(long storageId) {
        return storages.nameOf(storageId);
    }

    @Override
    public boolean hasFounders() {
        return mode.hasFounders();
    }

    @Override
    public String ownName() {
        return storages.ownName();
    }

    @Override
    public void send(long storageId, ReplicationMessage message) {
        var peer = storages.livePeer(storageId);
        if (peer != null) {
            links.to(peer).send(out -> ReplicationCodec.write(out.writeByte(ItemKind.REPLICATION), message));
        }
    }

    @Override
    public boolean isCongested(long storageId, long bytes) {
        var peer = storages.livePeer(storageId);
        return peer != null && links.to(peer).isCongested(bytes);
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
        if (!authority.learn(from.peer(), announcement.voters())) {
            return;
        }
        var constructors = ConstructorsInUse.read(item);
        links.negotiation()
                .onIntroduction(
                        from,
                        item,
                        Protocol1.capabilities(
                                announcement.supportsScopeQueries(),
                                announcement.supportsInspection(),
                                constructors.all().keySet()));
        storages.onAnnouncement(from.peer(), announcement);
        if (from.supports(Capability.SCOPE_QUERIES)) {
            scopes.addCapablePeer(from.peer());
        }
        if (announcement.sharesJournal() != mode.sharesJournal()) {
            match.recordMismatch(
                    "this node keeps its durable actors in " + describeJournal(mode.sharesJournal()) + ", and "
                            + from.peer().address() + " in " + describeJournal(announcement.sharesJournal())
                            + ", so two actors could have the same name: give all nodes the same kind of journal");
        }
        match.onAnnouncement(from.peer(), constructors);
        onReachable(announcement.storageId());
        if (announcement.isStale()) {
            onPeerDead(from.peer());
        }
        if (coordinated.owners() == null && !announcement.voters().voters().isEmpty()) {
            // Take part before any actor needs it, because this node may have to replace a founder.
            authority.requestBootstrap();
        }
    }

    private static String describeJournal(boolean isShared) {
        return isShared ? "a journal that all nodes share" : "a journal of its own";
    }

    /** Handles a message of the quorum replication protocol. */
    public void onQuorumMessage(PeerLink from, ByteBuf item) {
        long sender = storages.storageIdOf(from.peer());
        var owners = coordinated.owners();
        if (owners == null) {
            authority.requestBootstrap();
        } else if (sender != 0) {
            owners.received(sender, ReplicationCodec.read(item));
        }
    }

    /** Handles a request to take over or re-replicate a shard, as when another node is leaving. */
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

    /** Handles a message about the version of a {@code ONE} actor. */
    public void onVersionMessage(PeerLink from, ByteBuf item) {
        eventual.received(from, item);
    }

    // ---- membership

    /** Handles a peer that has joined or recovered. */
    public void onPeerUp(Peer peer) {
        announce(peer);
        onReachable(storages.storageIdOf(peer));
    }

    /** Announces that this node's journal is stale, so that the peers treat its replicas as lost. */
    void announceStale() {
        stale = true;
        storages.others().forEach(this::announce);
    }

    private void announce(Peer peer) {
        var owners = coordinated.owners();
        boolean isNew = owners != null && owners.isJoiningRoster();
        var announcement = authority.announcement(mode.sharesJournal(), isNew, stale);
        links.negotiation().introduce(links.to(peer), (out, pseudoClasses) -> {
            announcement.write(out);
            match.write(out, pseudoClasses);
        });
    }

    private void onReachable(long other) {
        eventual.onLinkReset(other);
        var owners = coordinated.owners();
        if (other != 0 && owners != null) {
            owners.reachable(other);
        }
    }

    /** Handles a peer that is suspected of having failed. */
    public void onPeerSuspected(Peer peer) {
        long other = storages.storageIdOf(peer);
        var owners = coordinated.owners();
        if (other != 0 && owners != null) {
            owners.suspected(other);
        }
    }

    /** Handles a peer that was declared dead, so that messages in flight to it are lost. */
    public void onLinkLost(Peer peer) {
        scopes.onPeerDead(peer);
        eventual.onLinkReset(storages.storageIdOf(peer));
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
        links.negotiation().forget(peer);
        eventual.forget(peer);
    }
}
