package dev.casty.cluster.hosting;

import dev.casty.AskException;
import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.OwnerUnavailableException;
import dev.casty.cluster.hosting.PassivatedActors.Passivated;
import dev.casty.cluster.link.ItemKind;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.messaging.HostedActors;
import dev.casty.cluster.ownership.OwnershipSettings;
import dev.casty.cluster.ownership.ShardActors;
import dev.casty.cluster.routing.ClusteredActorFactory;
import dev.casty.cluster.routing.EncodedSpec;
import dev.casty.cluster.routing.NamedTarget;
import dev.casty.cluster.routing.NamedTargets;
import dev.casty.cluster.routing.TargetContext;
import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.cluster.wire.Primitives;
import dev.casty.codec.CodecException;
import dev.casty.journal.Entry;
import dev.casty.runtime.actor.host.HostedActor;
import dev.casty.runtime.durable.inspection.ReservedFields;
import dev.casty.spi.ActorType;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The registry of the sharded actors that run, or recently ran, on this node. A passivated actor is reactivated by
 * its next message. An actor whose shard has moved is remembered, so that its unprocessed and late messages can be
 * forwarded. Confined to the event loop unless stated otherwise.
 */
public final class ShardedActors implements ShardActors, HostedActors {
    /** How long a node that leaves waits for its actors to handle the asks that they have stashed. */
    private static final long STASH_GRACE_NANOS = 5_000_000_000L;

    private final NodeAddress self;
    private final ClusteredActorFactory factory;
    private final NamedTargets targets;
    private final Function<ShardedName, HostingStrategy> strategies;
    private final StateJournal journal;
    private final ShardIndex<Resident> residents = new ShardIndex<>();
    /** The spec of the actor that is being created, which may write before it is registered as a resident. */
    private final Map<String, EncodedSpec> starting = new ConcurrentHashMap<>();

    private final ShardEvictions evictions;
    private final TargetContext context;
    private final PassivatedActors<ActorType<?, ?>> passivated =
            new PassivatedActors<>(PassivatedActors.MAX_BYTES, this::invalidateRoutes);
    private final ForwardingTable<ActorType<?, ?>> remembered = new ForwardingTable<>();
    private boolean isLeaving;

    @SuppressWarnings("this-escape") // no actor is passivated before the node starts
    public ShardedActors(
            TargetContext context,
            ClusteredActorFactory factory,
            NamedTargets targets,
            Function<ShardedName, HostingStrategy> strategies,
            OwnershipSettings settings,
            StateJournal journal) {
        self = context.self().address();
        this.context = context;
        this.factory = factory;
        this.targets = targets;
        this.strategies = strategies;
        evictions = new ShardEvictions(
                context.loop(),
                settings.drainTimeoutNanos(),
                settings.writeTimeoutNanos(),
                this::residentsOf,
                residents::sizeOf);
        this.journal = journal;
    }

    /** An actor that runs on this node. */
    static final class Resident extends ShardIndex.Entry {
        private final HostedActor cell;
        private final NamedTarget target;
        /** Null if the actor's name implies its spec. */
        private final @Nullable EncodedSpec encoded;

        private Resident(HostedActor cell, @Nullable EncodedSpec encoded, NamedTarget target, Shard shard) {
            super(shard);
            this.cell = cell;
            this.encoded = encoded;
            this.target = target;
        }

        HostedActor cell() {
            return cell;
        }

        NamedTarget target() {
            return target;
        }
    }

    /** Returns the journal that these actors write to. Thread-safe. */
    public StateJournal journal() {
        return journal;
    }

    /** Creates an actor, or throws {@link CodecException} or {@link IllegalArgumentException} if this node can't. */
    HostedActor create(Shard shard, ActivationRequest request, EncodedSpec given) {
        var key = request.key();
        var encoded = factory.complete(key, given);
        var type = factory.typeOf(encoded);
        var target = targets.target(key, type);
        if (!target.isKeyed()) {
            remembered.onCreated(shard, key, type);
        }
        starting.put(key, encoded);
        HostedActor cell;
        try {
            if (request.encoded() == null) {
                cell = factory.reactivate(key, encoded);
            } else if (request.isImplicit() && shard.isShared() && target.isKeyed() && type.durable()) {
                cell = factory.createOnDemand(key, encoded, request.spec());
            } else {
                cell = factory.create(key, encoded, request.spec());
            }
            boolean isImplied = request.isImplicit() && request.spec() != null && target.isKeyed();
            residents.put(key, new Resident(cell, isImplied ? null : encoded, target, shard));
        } finally {
            starting.remove(key);
        }
        // Needed even without local senders: when the actor moves, new messages must not overtake its queued ones.
        context.handovers().started(cell, target);
        passivated.remove(key);
        var idleTimeout = factory.passivateAfter(encoded);
        if (!idleTimeout.isZero()) {
            cell.passivateAfter(idleTimeout, target);
        }
        return cell;
    }

    /** Returns whether this application version has a constructor for the spec's arguments. */
    boolean canCreate(EncodedSpec encoded) {
        return factory.canCreate(encoded);
    }

    /** Retires an actor that was reactivated from its stored spec, unless it can serve a spawn with this one. */
    void offerSpawn(Resident resident, EncodedSpec requested) {
        if (!factory.adopt(resident.cell(), requested)) {
            resident.target().replace(resident.cell());
        }
    }

    private void invalidateRoutes(List<Passivated<ActorType<?, ?>>> actors, Runnable onInvalidated) {
        var links = context.links().all().stream().filter(PeerLink::isReachable).toList();
        links.forEach(link -> actors.forEach(each -> sendNotHere(link, each.key())));
        context.barriers()
                .flush(
                        links,
                        () -> context.loop().execute(() -> {
                            // A sender may have read its route just before, so the actors stay known for a little
                            // longer.
                            actors.forEach(each -> remembered.onCreated(each.shard(), each.key(), each.type()));
                            onInvalidated.run();
                        }));
    }

    /** Returns the actor with this key, even if it is stopping, or null if it is not on this node. */
    @Nullable
    Resident resident(String key) {
        return residents.get(key);
    }

    @Override
    public @Nullable HostedActor hosted(String key) {
        var resident = residents.get(key);
        return resident == null || resident.cell().isTerminating() ? null : resident.cell();
    }

    /** Returns the spec of a local actor, or of its top-level ancestor; null if it does not run here. Thread-safe. */
    public @Nullable EncodedSpec spec(String key) {
        var root = ShardedName.rootOf(key);
        // In this order, because an actor becomes a resident before it is removed from starting.
        var spec = starting.get(root);
        var resident = residents.get(root);
        return resident == null ? spec : specOf(resident);
    }

    /** Implements {@link ResidentActors#specOf(String, Entry.Kind, byte[])}. A keyed actor's only argument is its key, which is kept. */
    public @Nullable EncodedSpec spec(String key, Entry.Kind kind, byte[] payload) {
        var spec = spec(key);
        var resident = kind == Entry.Kind.SNAPSHOT ? residents.get(key) : null;
        if (spec == null || resident == null || !resident.cell.wasErased() || resident.target.isKeyed()) {
            return spec;
        }
        return spec.hasArguments() && ReservedFields.isTombstone(List.of(new Entry(kind, payload)))
                ? spec.withoutArguments()
                : spec;
    }

    EncodedSpec specOf(Resident resident) {
        return resident.encoded == null ? factory.impliedSpec(resident.target) : resident.encoded;
    }

    /** Returns how many actors are remembered as recently created. */
    public int knownCount() {
        return remembered.recentCount();
    }

    @Override
    public @Nullable NamedTarget forwarder(String key) {
        var resident = residents.get(key);
        if (resident != null) {
            return resident.target();
        }
        var type = passivated.typeOf(key);
        if (type == null) {
            type = remembered.typeOf(ShardedName.parse(key).shard(), key);
        }
        if (type == null) {
            type = factory.keyedType(key);
        }
        return type == null ? null : targets.target(key, type);
    }

    /** Returns the target of an actor that is running, passivated or has moved, or null if it has stopped here. */
    public @Nullable NamedTarget watchedTarget(String key) {
        var target = ShardedName.isKey(key) ? forwarder(key) : null;
        if (target == null || target.isKeyed() || hosted(key) != null || isPassivatedHere(key)) {
            return target;
        }
        return movedTarget(key);
    }

    /** Returns the target of an actor whose shard is moving or has moved away, otherwise null. */
    public @Nullable NamedTarget movedTarget(String key) {
        if (!ShardedName.isKey(key)) {
            return null;
        }
        var name = ShardedName.parse(key);
        return isEvicting(name.shard()) || !strategies.apply(name).isLocal(name.shard()) ? forwarder(key) : null;
    }

    /** Returns whether the actor is passivated on this node, which would reactivate it. */
    public boolean isPassivatedHere(String key) {
        var name = ShardedName.parse(key);
        var resident = residents.get(key);
        return (resident == null
                        ? passivated.typeOf(key) != null || isIdleKey(key)
                        : resident.cell().hasPassivated())
                && strategies.apply(name).isLocal(name.shard());
    }

    /** A key implies its class, so keyed actors need not be remembered, however many have been passivated. */
    private boolean isIdleKey(String key) {
        var target = targets.existingTarget(key);
        return target == null ? factory.keyedType(key) != null : target.isKeyed() && !target.leadsElsewhere();
    }

    @Override
    public List<String> withPendingMessages(Shard shard) {
        return targets.withPendingMessages(shard);
    }

    @Override
    public void notHere(PeerLink from, String key) {
        // The notice also makes a sender keep its next messages until their actors are running.
        if (context.budget().isTight() || !isPassivatedHere(key)) {
            sendNotHere(from, key);
        }
    }

    private void sendNotHere(PeerLink from, String key) {
        from.send(out -> Primitives.writeString(out.writeByte(ItemKind.NOT_HERE), key));
    }

    @Override
    public AskException absenceFailure(PeerLink from, String key) {
        sendNotHere(from, key);
        var name = ShardedName.parse(key);
        if (strategies.apply(name).isKnownAbsent(name)) {
            return ShardActivator.noSuchActor(key);
        }
        return new OwnerUnavailableException(
                key + " is no longer on " + self + ". The message was not handled, so it is safe to ask again");
    }

    // ---- stopping

    /**
     * Stops an actor and forwards its unprocessed messages. A child is stopped through its top-level ancestor, because
     * only its parent can recreate it. Thread-safe.
     */
    public void retire(String key) {
        var resident = residents.get(ShardedName.rootOf(key));
        if (resident != null) {
            resident.cell().retire(resident.target());
        }
    }

    /** Retires an actor, running or passivated, that now belongs to another node. */
    public void movedAway(String key) {
        passivated.remove(key);
        retire(key);
    }

    /** Stops an actor that has lost the ownership of its state. */
    public void lost(HostedActor cell) {
        var resident = residents.get(cell.path());
        if (resident != null && resident.cell() == cell) {
            cell.retire(resident.target());
        } else {
            cell.stopSuperseded();
        }
    }

    public void onStopped(HostedActor cell) {
        var key = cell.path();
        var resident = residents.get(key);
        if (resident == null || resident.cell() != cell) {
            return;
        }
        residents.remove(key);
        journal.forget(key);
        if (!resident.target().isKeyed()) {
            rememberStopped(key, resident);
        } else if (!cell.hasPassivated() && !cell.hasMoved()) {
            context.watches().takeoverStops().onStopped(resident.shard(), key, context.loop());
        }
        evictions.onActorStopped(resident.shard());
    }

    private void rememberStopped(String key, Resident resident) {
        var cell = resident.cell();
        var name = ShardedName.parse(key);
        // The shard may have been lost since the actor was passivated.
        if (cell.hasPassivated() && strategies.apply(name).isLocal(resident.shard())) {
            passivated.add(resident.shard(), key, cell.actorType());
        }
        if (strategies.apply(name).isKnownAbsent(name)) {
            tombstonePurged(key);
        }
    }

    /** Late messages to a deleted actor need no forwarding. */
    @Override
    public void tombstonePurged(String key) {
        if (residents.get(key) == null) {
            remembered.onDeleted(key);
        }
    }

    @Override
    public void lost(Shard shard) {
        var running = residents.valuesOf(shard);
        if (isEvicting(shard)) {
            passivated.forEachIn(shard, (key, type) -> remembered.onHandedOver(shard, key, type));
            running.stream()
                    .filter(each -> !each.target().isKeyed())
                    .forEach(each -> remembered.onHandedOver(
                            shard, each.cell().path(), each.cell().actorType()));
        }
        passivated.removeAll(shard);
        Runnable stop = () -> running.forEach(each -> each.cell().retire(each.target()));
        if (isEvicting(shard) || running.isEmpty() || shard.isForSingletons()) {
            stop.run();
        } else {
            evictions.stopAfterLoss(shard, stop);
        }
    }

    @Override
    public void beforeTaking(Shard shard) {
        evictions.runQueuedStop(shard);
        context.watches().takeoverStops().onTakeover(shard);
    }

    /** Records that this node is leaving, so that it can't relay replies for long after a handover. */
    public void beginLeave() {
        isLeaving = true;
    }

    @Override
    public void evict(Shard shard, Runnable evicted) {
        if (isLeaving) {
            residentsOf(shard)
                    .forEach(each -> each.beforeNodeLeaves(
                            STASH_GRACE_NANOS,
                            () -> new OwnerUnavailableException(each.path() + " had stashed the message when " + self
                                    + " left the cluster. The message was discarded, and no node will handle it")));
        }
        remembered.startHandover(shard);
        evictions.start(shard, () -> lost(shard), evicted);
    }

    private List<HostedActor> residentsOf(Shard shard) {
        return residents.valuesOf(shard).stream().map(Resident::cell).toList();
    }

    boolean isEvicting(Shard shard) {
        return evictions.blocksActivation(shard);
    }

    @Override
    public void resume(Shard shard) {
        evictions.end(shard);
    }
}
