package dev.casty.cluster.routing;

import dev.casty.ActorRef;
import dev.casty.ActorSpec;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.link.ActorAddress;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.messaging.ActorPaths;
import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.cluster.wire.Primitives;
import dev.casty.spi.ActorType;
import io.netty.buffer.ByteBuf;
import java.lang.ref.ReferenceQueue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * This node's proxies for clustered actors. It holds one {@link ShardRoute} per shard, and one {@link NamedTarget} per
 * name for as long as that is reachable.
 */
public final class NamedTargets {

    private final TargetContext context;
    private final boolean sharesJournal;
    /** The entries whose targets have been garbage-collected. */
    private final ReferenceQueue<NamedTarget> collected = new ReferenceQueue<>();

    private final Map<Shard, ShardRoute> shards = new ConcurrentHashMap<>();
    /** The targets of the actors that belong to no shard. */
    private final TargetCache unsharded;

    private volatile @Nullable Queue<NamedTarget> retained;

    /**
     * Creates the cache of one node.
     *
     * @param sharesJournal whether the cluster uses a shared journal, in which durable actors have different names
     */
    public NamedTargets(TargetContext context, boolean sharesJournal) {
        this.context = context;
        this.sharesJournal = sharesJournal;
        unsharded = newCache();
    }

    TargetContext context() {
        return context;
    }

    // ---- lookup: any thread

    /** Returns a ref to a clustered actor, which is created asynchronously if it doesn't exist. */
    public <R extends ActorRef> R actor(String name, ActorSpec<R> spec) {
        var type = spec.type();
        var target = target(wireName(name, spec), type);
        target.requestSpawn(spec);
        return type.ref(target);
    }

    private String wireName(String name, ActorSpec<?> spec) {
        if (!(spec.scope() instanceof ClusterScope scope)) {
            return name;
        }
        if (sharesJournal && scope.isSingleton()) {
            return ShardedName.ofSharedSingleton(name).key();
        }
        if (sharesJournal && spec.durable()) {
            return ShardedName.ofShared(name).key();
        }
        if (scope.replicas() == 1) {
            return name;
        }
        return scope.isSingleton()
                ? ShardedName.ofSingleton(scope.consistency(), scope.replicas(), name)
                        .key()
                : new ShardedName(scope.consistency(), scope.replicas(), name).key();
    }

    /**
     * Translates a stored actor name for this cluster. The name may be in a state that was copied from another kind of
     * journal, together with the actor's own state. A standalone system stores a path instead of a name.
     */
    String translateName(String written, ActorType<?, ?> type) {
        if (ShardedName.isKey(written)) {
            var name = ShardedName.parse(written);
            return sharesJournal
                    ? ShardedName.ofShared(name.name()).key()
                    : name.isShared() ? name.userName() : written;
        }
        var known = existingTarget(written);
        return sharesJournal && type.durable() && (known == null || !known.isSpawnedHere())
                ? ShardedName.ofShared(written.startsWith("/") ? written.substring(1) : written)
                        .key()
                : written;
    }

    /** Returns the proxy for a ref to the actor with this name. */
    ClusteredTarget refTarget(String name, ActorType<?, ?> type) {
        if (ActorPaths.isKeyed(name, type)) {
            return keyedTarget(name, type);
        }
        var target = target(name, type);
        target.mayBeSpawning = true;
        return target;
    }

    /** Returns the proxy for a ref to a keyed actor. */
    public ClusteredTarget keyedTarget(String name, ActorType<?, ?> type) {
        var shard = shardOf(name);
        if (shard == null || !shard.hasSingleOwner()) {
            return target(name, type);
        }
        var existing = shard.targets().existing(name);
        return existing == null || existing.type() == type
                ? new KeyedTarget(context, name, type, shard, existing)
                : target(name, type);
    }

    /** Returns the target with the actor's own route, creating it if necessary. */
    public NamedTarget target(String name, ActorType<?, ?> type) {
        var shard = shardOf(name);
        var known = cacheOf(shard).existing(name);
        if (known != null && known.type() != type && known.isSpawnedHere()) {
            throw new IllegalArgumentException("the name '" + name + "' belongs to a "
                    + known.type().name() + ", not a " + type.name()
                    + ". Actor names must be unique in a cluster; choose another");
        }
        return known != null && known.type() == type ? known : cacheOf(shard).target(name, type, shard);
    }

    /** Returns the cached target for a name, or null. */
    @Nullable
    public NamedTarget existingTarget(String name) {
        return cacheOf(shardOf(name)).existing(name);
    }

    /** Returns the other node to which messages for a name are being sent, or null if there is none. */
    @Nullable
    PeerLink linkTo(String name) {
        var shard = shardOf(name);
        var target = cacheOf(shard).existing(name);
        if (target != null && target.route().destination() instanceof PeerLink link) {
            return link;
        }
        return shard == null ? null : shard.owner();
    }

    private @Nullable ShardRoute shardOf(String name) {
        return ShardedName.isKey(name) ? routeOf(ShardedName.parse(name).shard()) : null;
    }

    private ShardRoute routeOf(Shard shard) {
        var known = shards.get(shard);
        return known != null ? known : shards.computeIfAbsent(shard, _ -> new ShardRoute(context, shard, newCache()));
    }

    private TargetCache cacheOf(@Nullable ShardRoute shard) {
        return shard == null ? unsharded : shard.targets();
    }

    private TargetCache newCache() {
        return new TargetCache(context, collected, created -> {
            expungeCollected();
            var retaining = retained;
            if (retaining != null) {
                retaining.add(created);
            }
        });
    }

    /** Keeps the targets created from now on from being garbage-collected, so that simulations are deterministic. */
    public void keepTargets() {
        retained = new ConcurrentLinkedQueue<>();
    }

    /** Removes the entries whose targets have been garbage-collected. */
    public void expungeCollected() {
        for (var each = collected.poll(); each != null; each = collected.poll()) {
            if (each instanceof TargetCache.Entry entry) {
                cacheOf(shardOf(entry.name())).remove(entry);
            }
        }
    }

    // ---- location updates: on the loop

    /** Handles a node's notice that it doesn't host an actor. */
    public void onNotHere(PeerLink from, ByteBuf item) {
        var name = Primitives.readString(item, ActorAddress.MAX_NAME_BYTES);
        var shard = shardOf(name);
        if (shard != null) {
            shard.doubt(from.peer());
        }
        var target = cacheOf(shard).existing(name);
        if (target != null) {
            target.invalidate(from);
        }
    }

    /** Handles a host's notice of a stop. Unless the actor is deleted, its route stays, on which a watch learns of the stop. */
    public void onStopNotice(Peer from, StopNotice notice) {
        var shard = shardOf(notice.name());
        if (shard != null && notice.coversShard()) {
            shard.targets().forEach(each -> {
                if (!each.isKeyed() && each.route().location() instanceof PeerLink) {
                    each.moved(from);
                }
            });
        }
        var target = cacheOf(shard).existing(notice.name());
        if (target != null) {
            target.stopped();
            if (notice.isDeletion()) {
                target.moved(null);
            }
        }
    }

    /** Keeps first messages here until a node that may have failed answers a lookup, so that they are not lost. */
    public void onSuspected(Peer peer) {
        shards.values().forEach(each -> each.doubt(peer));
    }

    /** Discards all cached locations on the given node. */
    public void invalidate(PeerLink link) {
        expungeCollected();
        unsharded.forEach(each -> each.invalidate(link));
        shards.values().forEach(each -> each.invalidate(link));
    }

    /** Returns the actors of a shard that may not have handled all messages that have reached this node for them. */
    public List<String> withPendingMessages(Shard shard) {
        var names = new ArrayList<String>();
        routeOf(shard).targets().forEach(each -> {
            if (each.route().mayHaveMessages()) {
                names.add(each.name());
            }
        });
        return names;
    }

    /** Fails all waiting messages, because this node has shut down. */
    public void close() {
        Consumer<NamedTarget> fail = each -> each.lookupFailed(each::closedException);
        unsharded.forEach(fail);
        shards.values().forEach(each -> each.targets().forEach(fail));
    }
}
