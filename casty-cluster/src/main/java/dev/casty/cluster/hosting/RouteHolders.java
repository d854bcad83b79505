package dev.casty.cluster.hosting;

import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.shard.ShardedName;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * Tracks which peers have cached a route to this node's sharded actors, so that only they are notified of a stop. It
 * may name a peer that has no route, but never omits one that has.
 *
 * <p>The most recent actors have an entry each, and the holders of older ones are remembered per shard. An actor that a
 * former owner has created may also have holders that this node has never seen. The first such stop in an epoch therefore
 * goes to every peer, and makes it discard its routes to the shard's former owners.
 *
 * <p>Any message reactivates a keyed actor, so only the peers that have spawned it explicitly count as its holders.
 * Confined to the event loop unless stated otherwise.
 */
public final class RouteHolders {
    static final int MAX_ACTORS = 10_000;

    private final ToLongFunction<Shard> epochs;
    private final Supplier<List<Peer>> members;
    private final LinkedHashMap<String, ActorHolders> byActor = new LinkedHashMap<>();
    private final Map<Shard, ShardHolders> byShard = new HashMap<>();
    private volatile boolean hasKeyedSpawns;

    /**
     * The peers to notify of one stop.
     *
     * @param holders the peers that may have located the actor here
     * @param uninformed the peers that may have a route to a former owner of its shard
     */
    public record Recipients(Set<Peer> holders, Set<Peer> uninformed) {}

    private static final class ActorHolders {
        /** Each holder, and whether it has spawned the actor since its last stop. */
        final Map<Peer, Boolean> peers = new LinkedHashMap<>(2);
        /** The epoch in which this node created the actor, or 0. During that epoch, the actor has no other holders. */
        long createdIn;

        boolean isKeyed;
    }

    private static final class ShardHolders {
        /** The holders of the actors that have lost their entry. */
        final Set<Peer> ofNamed = new LinkedHashSet<>();

        final Set<Peer> ofKeyed = new LinkedHashSet<>();
        /** The peers that have been told in {@link #epoch} to discard their routes to former owners. */
        final Set<Peer> informed = new LinkedHashSet<>();

        long epoch;

        Set<Peer> of(boolean isKeyed) {
            return isKeyed ? ofKeyed : ofNamed;
        }
    }

    /**
     * Creates an empty table.
     *
     * @param epochs returns the epoch in which this node is a shard's only owner, or 0
     * @param members returns the other members
     */
    public RouteHolders(ToLongFunction<Shard> epochs, Supplier<List<Peer>> members) {
        this.epochs = epochs;
        this.members = members;
    }

    /** Records that a spawn is creating an actor that has no state. */
    void onCreated(Shard shard, String key) {
        entryOf(key).createdIn = epochs.applyAsLong(shard);
    }

    /** Records that a peer has been told that an actor runs here. */
    void onLocated(String key, boolean isKeyed, Peer peer, boolean isSpawn) {
        if (isKeyed && !isSpawn) {
            return;
        }
        if (isKeyed) {
            hasKeyedSpawns = true;
        }
        var entry = entryOf(key);
        entry.isKeyed = isKeyed;
        entry.peers.merge(peer, isSpawn, Boolean::logicalOr);
    }

    private ActorHolders entryOf(String key) {
        var entry = byActor.computeIfAbsent(key, _ -> new ActorHolders());
        if (byActor.size() > MAX_ACTORS) {
            var oldest = byActor.pollFirstEntry();
            holdersOf(ShardedName.parse(oldest.getKey()).shard())
                    .of(oldest.getValue().isKeyed)
                    .addAll(oldest.getValue().peers.keySet());
        }
        return entry;
    }

    private ShardHolders holdersOf(Shard shard) {
        return byShard.computeIfAbsent(shard, _ -> new ShardHolders());
    }

    /** Returns whether any keyed actor may have a holder. Thread-safe. */
    public boolean hasKeyedSpawns() {
        return hasKeyedSpawns;
    }

    /**
     * Returns the peers to notify that an actor is stopping, and counts them as notified. A deletion ends every route,
     * whereas any other stop concerns only the peers that would skip their next spawn.
     */
    public Recipients takeRecipients(String key, boolean isKeyed, boolean isDeletion) {
        var shard = ShardedName.parse(key).shard();
        long epoch = epochs.applyAsLong(shard);
        var holders = new LinkedHashSet<Peer>();
        var entry = byActor.get(key);
        if (entry != null) {
            entry.peers.forEach((peer, hasSpawned) -> {
                if (isDeletion || hasSpawned) {
                    holders.add(peer);
                }
            });
            if (isDeletion) {
                entry.peers.clear();
            } else {
                entry.peers.replaceAll((peer, hasSpawned) -> false);
            }
            if (epoch != 0 && entry.createdIn == epoch) {
                return new Recipients(holders, Set.of());
            }
        }
        var others = holdersOf(shard);
        holders.addAll(others.of(isKeyed));
        if (isKeyed) {
            return new Recipients(holders, Set.of());
        } else if (epoch == 0) {
            return new Recipients(new LinkedHashSet<>(members.get()), Set.of());
        }
        return new Recipients(holders, takeUninformed(others, epoch));
    }

    private Set<Peer> takeUninformed(ShardHolders shard, long epoch) {
        if (shard.epoch != epoch) {
            shard.epoch = epoch;
            shard.informed.clear();
        }
        var uninformed = new LinkedHashSet<>(members.get());
        uninformed.removeAll(shard.informed);
        shard.informed.addAll(uninformed);
        return uninformed;
    }

    /** Forgets a peer whose session has ended. If it is still alive, it discards its routes to this node. */
    public void onPeerDown(Peer peer) {
        byActor.values().forEach(each -> each.peers.remove(peer));
        for (var each : byShard.values()) {
            each.ofNamed.remove(peer);
            each.ofKeyed.remove(peer);
            each.informed.remove(peer);
        }
    }
}
