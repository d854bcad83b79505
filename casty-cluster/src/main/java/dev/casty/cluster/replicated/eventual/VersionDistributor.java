package dev.casty.cluster.replicated.eventual;

import dev.casty.cluster.link.MemberRoles;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.replicated.eventual.VersionStore.LocalReplica;
import dev.casty.cluster.replicated.versions.VectorVersion;
import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.cluster.storage.PeerStorages;
import dev.casty.cluster.view.MembershipView;
import dev.casty.journal.Entry;
import dev.casty.spi.ActorType;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Chooses the replica nodes of {@code ONE} actors from the hash ring, and sends them changes and full states. Confined
 * to the event loop.
 */
final class VersionDistributor {
    private final Peer self;
    private final long storageId;
    private final PeerStorages storages;
    private final MembershipView view;
    private final MemberRoles roles;
    private final VersionMessages messages;
    private final Runnable onPostponed;
    /** The peers that have announced that they are leaving. */
    private final Set<Peer> leavingPeers = new HashSet<>();

    private boolean selfLeaving;

    /**
     * Creates the distributor of one node.
     *
     * @param onPostponed called when a version was not sent to a slow peer; must call {@link #sendMissing} later
     */
    VersionDistributor(
            Peer self,
            long storageId,
            PeerStorages storages,
            MemberRoles roles,
            VersionMessages messages,
            Runnable onPostponed) {
        this.onPostponed = onPostponed;
        this.self = self;
        this.storageId = storageId;
        this.storages = storages;
        this.roles = roles;
        view = roles.view();
        this.messages = messages;
    }

    private List<Peer> replicasOf(Shard shard) {
        return selfLeaving ? stayingReplicasOf(shard) : preferenceOf(shard, shard.replicas());
    }

    private List<Peer> preferenceOf(Shard shard, int count) {
        return roles.preferenceOf(shard.toString(), count, ActorType.MAIN_ROLE);
    }

    /** Returns the replicas once all leaving nodes are gone. Those still run actors, but their data doesn't count. */
    private List<Peer> stayingReplicasOf(Shard shard) {
        var current = preferenceOf(shard, shard.replicas());
        if (!selfLeaving && Collections.disjoint(current, leavingPeers)) {
            return current;
        }
        return preferenceOf(shard, view.members().size()).stream()
                .filter(each -> !(selfLeaving && each.equals(self)) && !leavingPeers.contains(each))
                .limit(shard.replicas())
                .toList();
    }

    /** Excludes this node from all replica sets, because it is leaving. */
    void leave() {
        selfLeaving = true;
    }

    void onPeerLeaving(Peer peer) {
        leavingPeers.add(peer);
    }

    boolean isLeaving() {
        return selfLeaving;
    }

    void forget(Peer peer) {
        leavingPeers.remove(peer);
    }

    /** Returns the storage ID of the node that should run a shard's actors, or 0 if no such node has announced one. */
    long ownerOf(Shard shard) {
        var replicas = replicasOf(shard);
        if (replicas.isEmpty()) {
            return roles.isMain() ? storageId : 0;
        }
        return storageIdOf(replicas.getFirst());
    }

    boolean isOwner(Shard shard) {
        return ownerOf(shard) == storageId;
    }

    private long storageIdOf(Peer peer) {
        return peer.equals(self) ? storageId : storages.storageIdOf(peer);
    }

    private boolean isOther(long other) {
        return other != 0 && other != storageId;
    }

    /** Returns whether this node is not a replica of the actor, and all replicas have acknowledged its version. */
    boolean isRedundant(String key, LocalReplica replica) {
        var replicas = stayingReplicasOf(ShardedName.parse(key).shard());
        return !replicas.contains(self)
                && replicas.stream()
                        .allMatch(each -> replica.peerVersions
                                .getOrDefault(storageIdOf(each), VectorVersion.NONE)
                                .includes(replica.current.version()));
    }

    /** Sends a local change to each replica, or the full state to a replica that lacks the previous version. */
    void sendChange(String key, ShardedName name, LocalReplica replica, VectorVersion before, Entry entry) {
        for (var each : replicasOf(name.shard())) {
            long other = storageIdOf(each);
            if (!isOther(other) || postpone(each)) {
                continue;
            }
            if (before.equals(replica.sent.getOrDefault(other, VectorVersion.NONE))) {
                messages.change(each, key, before, replica.current.version(), entry);
                replica.sent.put(other, replica.current.version());
            } else {
                sendState(each, other, key, replica);
            }
        }
    }

    /** A slow peer gets the newest state once it has caught up, instead of a queue of all changes. */
    private boolean postpone(Peer peer) {
        boolean isCongested = messages.isCongested(peer);
        if (isCongested) {
            onPostponed.run();
        }
        return isCongested;
    }

    void sendState(Peer to, long other, String key, LocalReplica replica) {
        replica.sent.put(other, replica.current.version());
        messages.fullState(to, key, replica.current, replica.base);
    }

    /** Sends the full state to the replicas that lack it. A node that is not the owner sends it only to the owner. */
    void sendMissing(String key, LocalReplica replica) {
        var replicas = replicasOf(ShardedName.parse(key).shard());
        boolean sendsToAll =
                selfLeaving || (!replicas.isEmpty() && replicas.getFirst().equals(self));
        for (var each : sendsToAll ? replicas : replicas.subList(0, Math.min(1, replicas.size()))) {
            long other = storageIdOf(each);
            if (isOther(other)
                    && !replica.peerVersions
                            .getOrDefault(other, VectorVersion.NONE)
                            .includes(replica.current.version())
                    && !replica.current.version().equals(replica.sent.get(other))
                    && !postpone(each)) {
                sendState(each, other, key, replica);
            }
        }
    }

    /** Asks all other nodes for their version of an actor, and returns their storage IDs. */
    Set<Long> requestFromAll(String key) {
        var asked = new HashSet<Long>();
        for (var each : view.members()) {
            long other = storageIdOf(each);
            if (isOther(other) && roles.mayBeMain(each)) {
                asked.add(other);
                messages.request(each, key);
            }
        }
        return asked;
    }
}
