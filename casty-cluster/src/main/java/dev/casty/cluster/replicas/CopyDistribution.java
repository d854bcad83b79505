package dev.casty.cluster.replicas;

import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.replicas.UncoordinatedStore.Held;
import dev.casty.cluster.replication.ReplicaName;
import dev.casty.cluster.replication.Shard;
import dev.casty.cluster.versions.Version;
import dev.casty.cluster.view.MembershipView;
import dev.casty.journal.Entry;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Chooses the replica nodes of {@code ONE} actors from the hash ring, and sends them changes and full states. Confined
 * to the event loop.
 */
final class CopyDistribution {
    private final Peer self;
    private final long store;
    private final StoreLocations stores;
    private final MembershipView view;
    private final VersionMessages messages;
    /** The peers that have announced that they are leaving. */
    private final Set<Peer> leaving = new HashSet<>();

    private boolean leaves;

    CopyDistribution(Peer self, long store, StoreLocations stores, MembershipView view, VersionMessages messages) {
        this.self = self;
        this.store = store;
        this.stores = stores;
        this.view = view;
        this.messages = messages;
    }

    private List<Peer> replicasOf(Shard shard) {
        return leaves ? stayingReplicasOf(shard) : view.preferenceOf(shard.toString(), shard.replicas());
    }

    /** Returns the replicas once all leaving nodes are gone. Those still run actors, but their data doesn't count. */
    private List<Peer> stayingReplicasOf(Shard shard) {
        var now = view.preferenceOf(shard.toString(), shard.replicas());
        if (!leaves && Collections.disjoint(now, leaving)) {
            return now;
        }
        return view.preferenceOf(shard.toString(), view.members().size()).stream()
                .filter(each -> !(leaves && each.equals(self)) && !leaving.contains(each))
                .limit(shard.replicas())
                .toList();
    }

    /** Excludes this node from all replica sets, because it is leaving. */
    void leave() {
        leaves = true;
    }

    void leaves(Peer peer) {
        leaving.add(peer);
    }

    boolean isLeaving() {
        return leaves;
    }

    void forget(Peer peer) {
        leaving.remove(peer);
    }

    /** Returns the storage ID of the node that should run a shard's actors, or 0 if that node has not announced it. */
    long ownerOf(Shard shard) {
        var replicas = replicasOf(shard);
        return replicas.isEmpty() ? store : storeOf(replicas.getFirst());
    }

    boolean isOwner(Shard shard) {
        return ownerOf(shard) == store;
    }

    private long storeOf(Peer peer) {
        return peer.equals(self) ? store : stores.of(peer);
    }

    private boolean isOther(long other) {
        return other != 0 && other != store;
    }

    /** Returns whether this node is not a replica of the actor, and all replicas have acknowledged its version. */
    boolean isNeedless(String key, Held held) {
        var replicas = stayingReplicasOf(ReplicaName.parse(key).shard());
        return !replicas.contains(self)
                && replicas.stream()
                        .allMatch(each -> held.known
                                .getOrDefault(storeOf(each), Version.NONE)
                                .includes(held.current.version()));
    }

    /** Sends a local change to each replica, or the full state to a replica that lacks the previous version. */
    void change(String key, ReplicaName name, Held held, Version before, Entry entry) {
        for (var each : replicasOf(name.shard())) {
            long other = storeOf(each);
            if (!isOther(other)) {
                continue;
            }
            if (before.equals(held.sent.getOrDefault(other, Version.NONE))) {
                messages.change(each, key, before, held.current.version(), entry);
                held.sent.put(other, held.current.version());
            } else {
                copy(each, other, key, held);
            }
        }
    }

    void copy(Peer to, long other, String key, Held held) {
        held.sent.put(other, held.current.version());
        messages.copy(to, key, held.current, held.base);
    }

    /** Sends the full state to the replicas that lack it. A node that is not the owner sends it only to the owner. */
    void ship(String key, Held held) {
        var replicas = replicasOf(ReplicaName.parse(key).shard());
        boolean isFirst = leaves || !replicas.isEmpty() && replicas.getFirst().equals(self);
        for (var each : isFirst ? replicas : replicas.subList(0, Math.min(1, replicas.size()))) {
            long other = storeOf(each);
            if (isOther(other)
                    && !held.known.getOrDefault(other, Version.NONE).includes(held.current.version())
                    && !held.current.version().equals(held.sent.get(other))) {
                copy(each, other, key, held);
            }
        }
    }

    /** Asks all other nodes for their version of an actor, and returns their storage IDs. */
    Set<Long> want(String key) {
        var asked = new HashSet<Long>();
        for (var each : view.members()) {
            long other = storeOf(each);
            if (isOther(other)) {
                asked.add(other);
                messages.want(each, key);
            }
        }
        return asked;
    }
}
