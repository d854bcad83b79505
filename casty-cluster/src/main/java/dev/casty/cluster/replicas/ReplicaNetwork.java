package dev.casty.cluster.replicas;

import dev.casty.cluster.link.ItemKind;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.link.PeerLinks;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.ownership.StoreNetwork;
import dev.casty.cluster.replication.Message;
import dev.casty.cluster.replication.MessageCodec;
import dev.casty.cluster.replication.Shard;
import dev.casty.cluster.routing.ProgramMatch;
import io.netty.buffer.ByteBuf;
import java.util.Set;

/**
 * Carries replication traffic between nodes. It addresses peers by their storage ID, exchanges storage announcements,
 * and passes incoming messages and membership changes to the replication components. Confined to the event loop.
 */
public final class ReplicaNetwork implements StoreNetwork {
    private final EmbeddedAuthority authority;
    private final StoreLocations stores;
    private final PeerLinks links;
    private final CoordinatedReplicas coordinated;
    private final UncoordinatedReplicas uncoordinated;
    private final Singletons singletons;
    private final ScopeInquiry scopes;
    private final ProgramMatch match;
    private final StorageMode mode;
    private boolean outdated;

    ReplicaNetwork(
            EmbeddedAuthority authority,
            StoreLocations stores,
            PeerLinks links,
            CoordinatedReplicas coordinated,
            UncoordinatedReplicas uncoordinated,
            Singletons singletons,
            ScopeInquiry scopes,
            ProgramMatch match,
            StorageMode mode) {
        this.mode = mode;
        this.authority = authority;
        this.stores = stores;
        this.links = links;
        this.coordinated = coordinated;
        this.uncoordinated = uncoordinated;
        this.singletons = singletons;
        this.scopes = scopes;
        this.match = match;
    }

    // ---- outgoing

    @Override
    public boolean isLive(long store) {
        return stores.takesPart(store);
    }

    @Override
    public boolean isReplaced(long store) {
        return stores.isReplaced(store);
    }

    @Override
    public Set<Long> liveStores() {
        return stores.live();
    }

    @Override
    public Set<Long> newStores() {
        return stores.newOnes();
    }

    @Override
    public String nameOf(long store) {
        return stores.nameOf(store);
    }

    @Override
    public boolean hasFounders() {
        return mode.hasFounders();
    }

    @Override
    public String ownName() {
        return stores.ownName();
    }

    @Override
    public void send(long store, Message message) {
        var peer = stores.liveWith(store);
        if (peer != null) {
            links.to(peer).say(out -> MessageCodec.write(out.writeByte(ItemKind.REPLICATION), message));
        }
    }

    @Override
    public void askToTake(long store, Shard shard) {
        var peer = stores.liveWith(store);
        if (peer != null) {
            links.to(peer).say(out -> shard.write(out.writeByte(ItemKind.TAKE)));
        }
    }

    // ---- incoming

    /** Handles a peer's storage announcement. */
    public void announced(PeerLink from, ByteBuf item) {
        var announced = StoreAnnouncement.read(item);
        if (!authority.learn(from.peer(), announced.charter())) {
            return;
        }
        stores.announced(from.peer(), announced);
        if (announced.knowsScopes()) {
            scopes.understoodBy(from.peer());
        }
        if (announced.sharesJournal() != mode.sharesJournal()) {
            match.differs("this node keeps its durable actors in " + placeOfStates(mode.sharesJournal()) + ", and "
                    + from.peer().address() + " in " + placeOfStates(announced.sharesJournal())
                    + ", so two actors could have the same name: give all nodes the same kind of journal");
        }
        match.heard(from.peer(), item);
        reachable(announced.store());
        if (announced.isOutdated()) {
            failed(from.peer());
        }
        if (coordinated.owners() == null && !announced.charter().stores().isEmpty()) {
            // Take part before any actor needs it, because this node may have to replace a founder.
            authority.invited();
        }
    }

    private static String placeOfStates(boolean isShared) {
        return isShared ? "a journal that all nodes share" : "a journal of its own";
    }

    /** Handles a message of the quorum replication protocol. */
    public void replication(PeerLink from, ByteBuf item) {
        long sender = stores.of(from.peer());
        var owners = coordinated.owners();
        if (owners == null) {
            authority.invited();
        } else if (sender != 0) {
            owners.received(sender, MessageCodec.read(item));
        }
    }

    /** Handles a request to take over or re-replicate a shard, as when another node is leaving. */
    public void take(ByteBuf item) {
        var shard = Shard.read(item);
        var owners = coordinated.owners();
        if (owners == null) {
            return;
        }
        owners.lookAfter(shard, owner -> {
            if (shard.isOfSingletons()) {
                singletons.lookAfter(shard);
            }
        });
    }

    /** Handles a message about the version of a {@code ONE} actor. */
    public void version(PeerLink from, ByteBuf item) {
        uncoordinated.received(from, item);
    }

    // ---- membership

    /** Handles a peer that has joined or recovered. */
    public void appeared(Peer peer) {
        announce(peer);
        reachable(stores.of(peer));
    }

    /** Announces that this node's journal is stale, so that the peers treat its replicas as lost. */
    void withdraw() {
        outdated = true;
        stores.others().forEach(this::announce);
    }

    private void announce(Peer peer) {
        var owners = coordinated.owners();
        boolean isNew = owners != null && owners.isToBeAgreed();
        var announcement = authority.announcement(mode.sharesJournal(), isNew, outdated);
        links.to(peer).say(out -> {
            announcement.write(out.writeByte(ItemKind.STORE));
            match.write(out); // last, because older versions stop reading before it
        });
    }

    private void reachable(long other) {
        uncoordinated.interrupted(other);
        var owners = coordinated.owners();
        if (other != 0 && owners != null) {
            owners.reachable(other);
        }
    }

    /** Handles a peer that is suspected of having failed. */
    public void doubted(Peer peer) {
        long other = stores.of(peer);
        var owners = coordinated.owners();
        if (other != 0 && owners != null) {
            owners.doubted(other);
        }
    }

    /** Handles a peer that was declared dead, so that messages in flight to it are lost. */
    public void interrupted(Peer peer) {
        scopes.failed(peer);
        uncoordinated.interrupted(stores.of(peer));
    }

    /** Starts the failover from a dead peer. Called after all other components have been notified. */
    public void failed(Peer peer) {
        doubted(peer);
        if (stores.of(peer) != 0) {
            singletons.lookAfterAll();
        }
    }

    /** Forgets a peer that will not return. */
    public void forget(Peer peer) {
        stores.forget(peer);
        match.forget(peer);
        uncoordinated.forget(peer);
    }
}
