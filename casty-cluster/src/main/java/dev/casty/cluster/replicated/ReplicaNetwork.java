package dev.casty.cluster.replicated;

import dev.casty.cluster.link.BulkChannel;
import dev.casty.cluster.link.ItemKind;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.link.PeerLinks;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.replicated.coordination.EmbeddedAuthority;
import dev.casty.cluster.replicated.eventual.EventualReplication;
import dev.casty.cluster.replicated.ownership.QuorumOwnership;
import dev.casty.cluster.replicated.ownership.ReplicaTransport;
import dev.casty.cluster.replicated.quorum.ReplicationCodec;
import dev.casty.cluster.replicated.quorum.ReplicationMessage;
import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.sharding.StoragePeers;
import dev.casty.cluster.storage.PeerStorages;
import dev.casty.cluster.storage.StorageAnnouncement;
import dev.casty.cluster.wire.PayloadCodec;
import io.netty.buffer.ByteBuf;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Carries the messages of replicas and founders between nodes, and tells those components which peers are reachable.
 * Confined to the event loop.
 */
final class ReplicaNetwork implements StoragePeers, ReplicaTransport {
    private final PeerLinks links;
    private final PeerStorages storages;
    private final EmbeddedAuthority authority;
    private final EventualReplication eventual;

    /** Supplies null until there is a coordination store. */
    private final Supplier<@Nullable QuorumOwnership> ownership;

    private boolean stale;

    ReplicaNetwork(
            PeerLinks links,
            PeerStorages storages,
            EmbeddedAuthority authority,
            EventualReplication eventual,
            Supplier<@Nullable QuorumOwnership> ownership) {
        this.links = links;
        this.storages = storages;
        this.authority = authority;
        this.eventual = eventual;
        this.ownership = ownership;
    }

    // ---- outgoing

    @Override
    public void send(long storageId, ReplicationMessage message) {
        var link = linkTo(storageId);
        if (link != null) {
            link.bulk()
                    .send(
                            message.shard(),
                            PayloadCodec.bytesOf(message.entries()),
                            out -> ReplicationCodec.write(out.writeByte(ItemKind.REPLICATION), message));
        }
    }

    private @Nullable PeerLink linkTo(long storageId) {
        var peer = storages.livePeer(storageId);
        return peer == null ? null : links.to(peer);
    }

    @Override
    public boolean isCongested(long storageId, long stateBytes, long bytesBeingRead) {
        var link = linkTo(storageId);
        return link != null && link.isCongested(bytesBeingRead + link.bulk().bytesAheadOf(stateBytes));
    }

    @Override
    public long sendProgress(long storageId, Shard shard) {
        var bulk = knownChannel(storageId);
        return bulk == null ? 0 : bulk.sendProgress(shard);
    }

    @Override
    public long receiveProgress(long storageId) {
        var bulk = knownChannel(storageId);
        return bulk == null ? 0 : bulk.receiveProgress();
    }

    private @Nullable BulkChannel knownChannel(long storageId) {
        var peer = storages.livePeer(storageId);
        var link = peer == null ? null : links.known(peer);
        return link == null ? null : link.bulk();
    }

    /** Makes the announcements say that this node's journal is stale, so that the peers treat its replicas as lost. */
    void markStale() {
        stale = true;
    }

    @Override
    public StorageAnnouncement announcement(boolean isNew) {
        return authority.announcement(isNew, stale);
    }

    // ---- incoming

    @Override
    public boolean admit(Peer from, StorageAnnouncement announcement) {
        return authority.learn(from, announcement.voters());
    }

    @Override
    public void onAnnounced(StorageAnnouncement announcement) {
        if (ownership.get() == null && !announcement.voters().voters().isEmpty()) {
            // Take part before any actor needs it, because this node may have to replace a founder.
            authority.requestBootstrap();
        }
    }

    @Override
    public void onItem(int kind, PeerLink from, ByteBuf item) {
        if (kind == ItemKind.VERSION) {
            eventual.received(from, item);
        } else {
            onQuorumMessage(storages.storageIdOf(from.peer()), item);
        }
    }

    private void onQuorumMessage(long sender, ByteBuf item) {
        var quorums = ownership.get();
        if (quorums == null) {
            authority.requestBootstrap();
        } else if (sender != 0) {
            quorums.received(sender, ReplicationCodec.read(item));
        }
    }

    @Override
    public boolean onControlFrame(Peer from, ByteBuf frame) {
        boolean isHandled = EmbeddedAuthority.handles(frame);
        if (isHandled) {
            authority.received(from, frame);
        }
        return isHandled;
    }

    // ---- membership

    @Override
    public void onReachable(long storageId) {
        eventual.onLinkReset(storageId);
        var quorums = ownership.get();
        if (storageId != 0 && quorums != null) {
            quorums.reachable(storageId);
        }
    }

    @Override
    public void onLinkLost(Peer peer) {
        eventual.onLinkReset(storages.storageIdOf(peer));
    }

    @Override
    public void onPeerLeaving(Peer peer) {
        eventual.onPeerLeaving(peer);
    }

    @Override
    public void forget(Peer peer) {
        eventual.forget(peer);
    }
}
