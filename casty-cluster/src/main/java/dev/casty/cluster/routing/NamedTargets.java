package dev.casty.cluster.routing;

import dev.casty.ActorRef;
import dev.casty.ActorSpec;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.link.ActorAddress;
import dev.casty.cluster.link.ItemKind;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.quorum.ReplicatedName;
import dev.casty.cluster.wire.Primitives;
import dev.casty.spi.ActorType;
import io.netty.buffer.ByteBuf;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * This node's cache of proxies for clustered actors. It holds one {@link NamedTarget} per name for as long as a ref to
 * it is reachable.
 */
public final class NamedTargets {
    private final TargetContext context;
    private final boolean sharesJournal;
    private final Map<String, TargetReference> targets = new ConcurrentHashMap<>();
    /** The entries whose targets have been garbage-collected. */
    private final ReferenceQueue<NamedTarget> collected = new ReferenceQueue<>();

    private volatile @Nullable Queue<NamedTarget> retained;

    /**
     * Creates the cache of one node.
     *
     * @param sharesJournal whether the cluster uses a shared journal, in which durable actors have different names
     */
    public NamedTargets(TargetContext context, boolean sharesJournal) {
        this.context = context;
        this.sharesJournal = sharesJournal;
    }

    /** A weak reference that keeps its key, so that the entry can be removed after collection. */
    private static final class TargetReference extends WeakReference<NamedTarget> {
        private final String name;

        TargetReference(String name, NamedTarget target, ReferenceQueue<NamedTarget> collected) {
            super(target, collected);
            this.name = name;
        }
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
            return ReplicatedName.ofSharedSingleton(name).key();
        }
        if (sharesJournal && spec.durable()) {
            return ReplicatedName.ofShared(name).key();
        }
        if (scope.replicas() == 1) {
            return name;
        }
        return scope.isSingleton()
                ? ReplicatedName.ofSingleton(scope.consistency(), scope.replicas(), name)
                        .key()
                : new ReplicatedName(scope.consistency(), scope.replicas(), name).key();
    }

    /**
     * Translates a stored actor name for this cluster. The name may be in a state that was copied from another kind of
     * journal, together with the actor's own state. A standalone system stores a path instead of a name.
     */
    String translateName(String written, ActorType<?, ?> type) {
        if (ReplicatedName.isKey(written)) {
            var name = ReplicatedName.parse(written);
            return sharesJournal
                    ? ReplicatedName.ofShared(name.name()).key()
                    : name.isShared() ? name.userName() : written;
        }
        var known = existingTarget(written);
        return sharesJournal && type.durable() && (known == null || !known.isSpawnedHere())
                ? ReplicatedName.ofShared(written.startsWith("/") ? written.substring(1) : written)
                        .key()
                : written;
    }

    /** Returns the target for a name, creating it if necessary. */
    public NamedTarget target(String name, ActorType<?, ?> type) {
        while (true) {
            var known = targets.get(name);
            var target = known == null ? null : known.get();
            if (target == null) {
                expungeCollected();
                var created = new NamedTarget(context, name, type);
                var reference = new TargetReference(name, created, collected);
                if (known == null
                        ? targets.putIfAbsent(name, reference) == null
                        : targets.replace(name, known, reference)) {
                    var retaining = retained;
                    if (retaining != null) {
                        retaining.add(created);
                    }
                    return created;
                }
            } else if (target.type() == type) {
                return target;
            } else if (!target.isSpawnedHere()) {
                // Only the hosting node knows the actor's class, so leave it to that node to report the mismatch.
                return new NamedTarget(context, name, type);
            } else {
                throw new IllegalArgumentException(
                        "the name '" + name + "' belongs to a " + target.type().name() + ", not a " + type.name()
                                + ". Actor names must be unique in a cluster; choose another");
            }
        }
    }

    /** Returns the cached target for a name, or null. */
    @Nullable
    public NamedTarget existingTarget(String name) {
        var reference = targets.get(name);
        return reference == null ? null : reference.get();
    }

    /** Keeps the targets created from now on from being garbage-collected, so that simulations are deterministic. */
    public void keepTargets() {
        retained = new ConcurrentLinkedQueue<>();
    }

    /** Removes the entries whose targets have been garbage-collected. */
    public void expungeCollected() {
        for (var each = collected.poll(); each != null; each = collected.poll()) {
            if (each instanceof TargetReference named) {
                targets.remove(named.name, named);
            }
        }
    }

    // ---- location updates: on the loop

    /** Notifies a node that an actor exists on no node. Earlier versions ignore the flag after the name. */
    public static void sendNotFound(PeerLink to, String name) {
        to.sendWithoutBlocking(out -> {
            Primitives.writeString(out.writeByte(ItemKind.NOT_HERE), name);
            out.writeBoolean(true);
        });
    }

    /** Handles a node's notice that it doesn't host an actor, or that {@linkplain #sendNotFound no node does}. */
    public void onNotHere(PeerLink from, ByteBuf item) {
        var target = existingTarget(Primitives.readString(item, ActorAddress.MAX_NAME_BYTES));
        if (target != null && item.isReadable() && item.readBoolean()) {
            target.moved(null);
        } else if (target != null) {
            target.invalidate(from);
        }
    }

    /** Discards all cached locations on the given node. */
    public void invalidate(PeerLink link) {
        expungeCollected();
        targets.values().forEach(each -> {
            var target = each.get();
            if (target != null) {
                target.invalidate(link);
            }
        });
    }

    /** Fails all waiting messages, because this node has shut down. */
    public void close() {
        for (var each : targets.values()) {
            var target = each.get();
            if (target != null) {
                target.lookupFailed(target::closedException);
            }
        }
    }
}
