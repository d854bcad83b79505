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
 * What passes between nodes that keep copies, and know each other by their stores: who has which, what is said about shards, and who does not answer.
 * On the loop.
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
    private final boolean hasFounders;
    private final boolean sharesJournal;
    private boolean outdated;

    /** Of one node. */
    ReplicaNetwork(
            EmbeddedAuthority authority,
            StoreLocations stores,
            PeerLinks links,
            CoordinatedReplicas coordinated,
            UncoordinatedReplicas uncoordinated,
            Singletons singletons,
            ScopeInquiry scopes,
            ProgramMatch match,
            boolean hasFounders,
            boolean sharesJournal) {
        this.hasFounders = hasFounders;
        this.sharesJournal = sharesJournal;
        this.authority = authority;
        this.stores = stores;
        this.links = links;
        this.coordinated = coordinated;
        this.uncoordinated = uncoordinated;
        this.singletons = singletons;
        this.scopes = scopes;
        this.match = match;
    }

    // ---- for those who own shards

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
        return hasFounders;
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

    // ---- what other nodes say

    /** Another node says which store it has. */
    public void announced(PeerLink from, ByteBuf item) {
        var announced = StoreAnnouncement.read(item);
        if (!authority.learn(from.peer(), announced.charter())) {
            return;
        }
        stores.announced(from.peer(), announced);
        if (announced.knowsScopes()) {
            scopes.understoodBy(from.peer());
        }
        if (announced.sharesJournal() != sharesJournal) {
            match.differs("this node keeps its durable actors in " + placeOfStates(sharesJournal) + ", and "
                    + from.peer().address() + " in " + placeOfStates(announced.sharesJournal())
                    + ", so there could be two of one name: give all nodes the same kind of journal");
        }
        match.heard(from.peer(), item);
        reachable(announced.store());
        if (announced.isOutdated()) {
            failed(from.peer());
        }
        if (coordinated.owners() == null && !announced.charter().stores().isEmpty()) {
            // Where there are founders, a node takes part before somebody needs it: it may have to take the place of
            // one of them.
            authority.invited();
        }
    }

    private static String placeOfStates(boolean isShared) {
        return isShared ? "a journal that all nodes share" : "a journal of its own";
    }

    /** Something about copies. */
    public void replication(PeerLink from, ByteBuf item) {
        long sender = stores.of(from.peer());
        var owners = coordinated.owners();
        if (owners == null) {
            authority.invited();
        } else if (sender != 0) {
            owners.received(sender, MessageCodec.read(item));
        }
    }

    /** A shard is to be taken, or copied, because another node leaves. */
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

    /** Something about a version of a copy on which nobody has to agree. */
    public void version(PeerLink from, ByteBuf item) {
        uncoordinated.received(from, item);
    }

    // ---- who is there

    /** A process is there, for the first time or again. */
    public void appeared(Peer peer) {
        announce(peer);
        reachable(stores.of(peer));
    }

    /** This node's journal is an older copy: others are to go on as if its store were gone. */
    void withdraw() {
        outdated = true;
        stores.others().forEach(this::announce);
    }

    private void announce(Peer peer) {
        var owners = coordinated.owners();
        var announcement = authority
                .announcement()
                .sharing(sharesJournal)
                .asNew(owners != null && owners.isToBeAgreed())
                .asOutdated(outdated);
        links.to(peer).say(out -> {
            announcement.write(out.writeByte(ItemKind.STORE));
            match.write(out); // behind all that older nodes read
        });
    }

    private void reachable(long other) {
        uncoordinated.interrupted(other);
        var owners = coordinated.owners();
        if (other != 0 && owners != null) {
            owners.reachable(other);
        }
    }

    /** A process does not answer. */
    public void doubted(Peer peer) {
        long other = stores.of(peer);
        var owners = coordinated.owners();
        if (other != 0 && owners != null) {
            owners.doubted(other);
        }
    }

    /** A process is taken for gone: what was on its way to it is lost. */
    public void interrupted(Peer peer) {
        scopes.failed(peer);
        uncoordinated.interrupted(stores.of(peer));
    }

    /** The same, after all else has been told. */
    public void failed(Peer peer) {
        doubted(peer);
        if (stores.of(peer) != 0) {
            singletons.lookAfterAll();
        }
    }

    /** A process will not come back. */
    public void forget(Peer peer) {
        stores.forget(peer);
        match.forget(peer);
        uncoordinated.forget(peer);
    }
}
