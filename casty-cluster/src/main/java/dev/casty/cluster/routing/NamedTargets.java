package dev.casty.cluster.routing;

import dev.casty.ActorRef;
import dev.casty.ActorSpec;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.link.ActorAddress;
import dev.casty.cluster.link.ItemKind;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.replication.ReplicaName;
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
 * The names of clustered actors, and what stands for them on this node: one {@link NamedTarget} for each, wherever the actor is, as long as somebody here
 * has a ref to it.
 */
public final class NamedTargets {
    private final TargetContext context;
    private final boolean sharesJournal;
    private final Map<String, Named> targets = new ConcurrentHashMap<>();
    /** Those to which nobody has a ref any more. */
    private final ReferenceQueue<NamedTarget> unused = new ReferenceQueue<>();

    private volatile @Nullable Queue<NamedTarget> kept;

    /**
     * Of one node.
     *
     * @param sharesJournal whether all nodes have one journal: then durable actors are known by other names
     */
    public NamedTargets(TargetContext context, boolean sharesJournal) {
        this.context = context;
        this.sharesJournal = sharesJournal;
    }

    /** The place of a target, which knows where it is when that is gone. */
    private static final class Named extends WeakReference<NamedTarget> {
        private final String name;

        Named(String name, NamedTarget target, ReferenceQueue<NamedTarget> unused) {
            super(target, unused);
            this.name = name;
        }
    }

    TargetContext context() {
        return context;
    }

    // ---- what stands for them: any thread

    /** Gets or makes a clustered actor. It returns at once. */
    public <R extends ActorRef> R actor(String name, ActorSpec<R> spec) {
        var type = spec.type();
        var target = target(wireName(name, spec), type);
        target.make(spec);
        return type.ref(target);
    }

    private String wireName(String name, ActorSpec<?> spec) {
        if (!(spec.scope() instanceof ClusterScope scope)) {
            return name;
        }
        if (sharesJournal && scope.isSingleton()) {
            return ReplicaName.ofSharedSingleton(name).key();
        }
        if (sharesJournal && spec.durable()) {
            return ReplicaName.ofShared(name).key();
        }
        if (scope.replicas() == 1) {
            return name;
        }
        return scope.isSingleton()
                ? ReplicaName.ofSingleton(scope.consistency(), scope.replicas(), name)
                        .key()
                : new ReplicaName(scope.consistency(), scope.replicas(), name).key();
    }

    /**
     * The name that an actor has here, which somebody has written down who knew it by another one: a state that was copied from another kind of journal, together with the actor's own. Of a
     * system without a cluster that is a path.
     */
    String nameHere(String written, ActorType<?, ?> type) {
        if (ReplicaName.isKey(written)) {
            var name = ReplicaName.parse(written);
            return sharesJournal
                    ? ReplicaName.ofShared(name.name()).key()
                    : name.isShared() ? name.userName() : written;
        }
        var known = existingTarget(written);
        return sharesJournal && type.durable() && (known == null || !known.isSpawnedHere())
                ? ReplicaName.ofShared(written.startsWith("/") ? written.substring(1) : written)
                        .key()
                : written;
    }

    /** The actor of this name, as this node sees it. */
    public NamedTarget target(String name, ActorType<?, ?> type) {
        while (true) {
            var known = targets.get(name);
            var target = known == null ? null : known.get();
            if (target == null) {
                dropUnused();
                var made = new NamedTarget(context, name, type);
                var reference = new Named(name, made, unused);
                if (known == null
                        ? targets.putIfAbsent(name, reference) == null
                        : targets.replace(name, known, reference)) {
                    var keeping = kept;
                    if (keeping != null) {
                        keeping.add(made);
                    }
                    return made;
                }
            } else if (target.type() == type) {
                return target;
            } else if (!target.isSpawnedHere()) {
                // Only its actor's node knows the class yet, and says so to whoever asks, on this node as on any other.
                return new NamedTarget(context, name, type);
            } else {
                throw new IllegalArgumentException("the name '" + name + "' belongs to a "
                        + target.type().name() + ", not a " + type.name()
                        + ": two actors of a cluster can't have one name; choose another");
            }
        }
    }

    /** The same, if somebody here has asked for it. */
    @Nullable
    public NamedTarget existingTarget(String name) {
        var reference = targets.get(name);
        return reference == null ? null : reference.get();
    }

    /** See {@code Node#keepTargets}. */
    public void keepTargets() {
        kept = new ConcurrentLinkedQueue<>();
    }

    /** Forgets the names to which nobody here has a ref any more. */
    public void dropUnused() {
        for (var each = unused.poll(); each != null; each = unused.poll()) {
            if (each instanceof Named named) {
                targets.remove(named.name, named);
            }
        }
    }

    // ---- what they are told: on the loop

    /** Tells a node that an actor is not on this one, nor anywhere else. Nodes of earlier versions read no further than the name. */
    public static void sayNowhere(PeerLink to, String name) {
        to.say(out -> {
            Primitives.writeText(out.writeByte(ItemKind.NOT_HERE), name);
            out.writeBoolean(true);
        });
    }

    /** A node says that the actor is not there, or {@linkplain #sayNowhere nowhere}. */
    public void notHere(PeerLink from, ByteBuf item) {
        var target = existingTarget(Primitives.readText(item, ActorAddress.MAX_NAME_BYTES));
        if (target != null && item.isReadable() && item.readBoolean()) {
            target.moved(null);
        } else if (target != null) {
            target.forget(from);
        }
    }

    /** Nothing is to be sent to that node before it is known anew where its actors are. */
    public void forget(PeerLink link) {
        dropUnused();
        targets.values().forEach(each -> {
            var target = each.get();
            if (target != null) {
                target.forget(link);
            }
        });
    }

    /** This node has ended: what waits for being sent is told. */
    public void end() {
        for (var each : targets.values()) {
            var target = each.get();
            if (target != null) {
                target.lost(target::closed);
            }
        }
    }
}
