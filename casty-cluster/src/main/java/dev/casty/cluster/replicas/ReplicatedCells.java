package dev.casty.cluster.replicas;

import dev.casty.AskException;
import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.OwnerUnavailableException;
import dev.casty.cluster.link.ItemKind;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.messaging.HostedActors;
import dev.casty.cluster.ownership.OwnershipSettings;
import dev.casty.cluster.ownership.ShardActors;
import dev.casty.cluster.replication.ReplicaName;
import dev.casty.cluster.replication.Shard;
import dev.casty.cluster.routing.ActorFactory;
import dev.casty.cluster.routing.EncodedSpec;
import dev.casty.cluster.routing.Handovers;
import dev.casty.cluster.routing.NamedTarget;
import dev.casty.cluster.routing.NamedTargets;
import dev.casty.cluster.routing.TargetContext;
import dev.casty.cluster.wire.Primitives;
import dev.casty.codec.CodecException;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.host.HostedActor;
import dev.casty.spi.ActorType;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The registry of the replicated actors that run, or recently ran, on this node. A passivated actor is reactivated by
 * its next message. An actor whose shard has moved is remembered, so that its unprocessed and late messages can be
 * forwarded. Confined to the event loop unless stated otherwise.
 */
public final class ReplicatedCells implements ShardActors, HostedActors {
    /** How many actors are remembered for forwarding late messages. */
    private static final int MAX_REMEMBERED = 10_000;

    private final NodeAddress self;
    private final ActorFactory factory;
    private final NamedTargets targets;
    private final Handovers handovers;
    private final Function<ReplicaName, Replicas> replicas;
    private final StateJournal journal;
    private final Map<String, Resident> residents = new ConcurrentHashMap<>();
    /** The specs of running and starting actors. An actor may write before it is registered as a resident. */
    private final Map<String, EncodedSpec> specs = new ConcurrentHashMap<>();

    private final Evictions evictions;
    /** The passivated actors of each owned shard. Other nodes still send their messages here. */
    private final Map<Shard, Map<String, ActorType<?, ?>>> passivated = new HashMap<>();

    /** Holds only the type, because a reference to the target would keep the actor's cell in memory. */
    private final Map<String, ActorType<?, ?>> remembered = new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, ActorType<?, ?>> eldest) {
            return size() > MAX_REMEMBERED;
        }
    };

    ReplicatedCells(
            TargetContext context,
            ActorFactory factory,
            NamedTargets targets,
            Handovers handovers,
            Function<ReplicaName, Replicas> replicas,
            OwnershipSettings settings,
            StateJournal journal) {
        self = context.self().address();
        this.factory = factory;
        this.targets = targets;
        this.handovers = handovers;
        this.replicas = replicas;
        evictions = new Evictions(context.loop(), settings.workNanos(), settings.patienceNanos(), this::residentsOf);
        this.journal = journal;
    }

    /** An actor that runs on this node. */
    record Resident(HostedActor cell, EncodedSpec encoded, NamedTarget target, Shard shard) {}

    /** Returns the journal that these actors write to. Thread-safe. */
    public OpenJournal journal() {
        return journal;
    }

    /** Creates an actor, or throws {@link CodecException} or {@link IllegalArgumentException} if this node can't. */
    HostedActor make(Shard shard, ActivationRequest request, EncodedSpec encoded) {
        var key = request.key();
        var type = factory.typeOf(encoded);
        var target = targets.target(key, type);
        remembered.put(key, type);
        specs.put(key, encoded);
        HostedActor cell;
        try {
            cell = request.encoded() == null
                    ? factory.reactivate(key, encoded)
                    : factory.make(key, encoded, request.spec());
        } catch (RuntimeException e) {
            specs.remove(key);
            throw e;
        }
        residents.put(key, new Resident(cell, encoded, target, shard));
        // Needed even without local senders: when the actor moves, new messages must not overtake its queued ones.
        handovers.began(cell, target);
        forgetPassivated(shard, key);
        var idle = factory.passivateAfter(encoded);
        if (!idle.isZero()) {
            cell.passivateAfter(idle, target);
        }
        return cell;
    }

    /** Returns whether this application version has a constructor for the spec's arguments. */
    boolean canMake(EncodedSpec encoded) {
        return factory.canMake(encoded);
    }

    /** Retires an actor that was reactivated from its stored spec, unless it can serve a spawn with this one. */
    void offerSpawn(Resident resident, EncodedSpec wanted) {
        if (!factory.adopt(resident.cell(), wanted)) {
            resident.cell().retire(resident.target());
        }
    }

    private void forgetPassivated(Shard shard, String key) {
        passivated.computeIfPresent(shard, (any, keys) -> {
            keys.remove(key);
            return keys.isEmpty() ? null : keys;
        });
    }

    /** Returns the actor with this key, even if it is stopping, or null if it is not on this node. */
    @Nullable
    Resident resident(String key) {
        return residents.get(key);
    }

    @Override
    public @Nullable HostedActor hosted(String key) {
        var resident = residents.get(key);
        return resident == null || resident.cell().endsSoon() ? null : resident.cell();
    }

    /** Returns the spec of a local actor, or of its top-level ancestor; null if it does not run here. Thread-safe. */
    @Nullable
    EncodedSpec spec(String key) {
        return specs.get(ReplicaName.parse(key).root());
    }

    /** Returns how many actors are running or remembered. */
    public int known() {
        return remembered.size();
    }

    @Override
    public @Nullable NamedTarget forwarder(String key) {
        var resident = residents.get(key);
        if (resident != null) {
            return resident.target();
        }
        var type = passivatedIn(ReplicaName.parse(key).shard()).getOrDefault(key, remembered.get(key));
        return type == null ? null : targets.target(key, type);
    }

    private Map<String, ActorType<?, ?>> passivatedIn(Shard shard) {
        return passivated.getOrDefault(shard, Map.of());
    }

    /** Returns the target that reactivates an actor passivated on this node, or null if there is no such actor. */
    public @Nullable NamedTarget asleep(String name) {
        return ReplicaName.isKey(name) && sleepsHere(name) ? forwarder(name) : null;
    }

    private boolean sleepsHere(String key) {
        var name = ReplicaName.parse(key);
        var resident = residents.get(key);
        return (resident == null
                        ? passivatedIn(name.shard()).containsKey(key)
                        : resident.cell().hasPassivated())
                && replicas.apply(name).isHere(name.shard());
    }

    @Override
    public void notHere(PeerLink from, String key) {
        if (!sleepsHere(key)) {
            sayNotHere(from, key);
        }
    }

    private void sayNotHere(PeerLink from, String key) {
        from.say(out -> Primitives.writeText(out.writeByte(ItemKind.NOT_HERE), key));
    }

    @Override
    public AskException absence(PeerLink from, String key) {
        sayNotHere(from, key);
        var name = ReplicaName.parse(key);
        if (replicas.apply(name).isUnknown(name)) {
            return Activations.absence(key);
        }
        return new OwnerUnavailableException(
                key + " is no longer on " + self + ". The message was not handled, so it is safe to ask again");
    }

    // ---- stopping

    /**
     * Stops an actor and forwards its unprocessed messages. A child is stopped through its top-level ancestor, because
     * only its parent can recreate it.
     */
    void retire(String key) {
        var resident = residents.get(ReplicaName.parse(key).root());
        if (resident != null) {
            resident.cell().retire(resident.target());
        }
    }

    /** Retires an actor, running or passivated, that now belongs to another node. */
    void movedAway(Shard shard, String key) {
        forgetPassivated(shard, key);
        retire(key);
    }

    /** Stops an actor that has lost the ownership of its state. */
    public void lost(HostedActor cell) {
        var resident = residents.get(cell.path());
        if (resident != null && resident.cell() == cell) {
            cell.retire(resident.target());
        } else {
            cell.requestStop();
        }
    }

    public void stopped(HostedActor cell) {
        var key = cell.path();
        var resident = residents.get(key);
        if (resident == null || resident.cell() != cell) {
            return;
        }
        residents.remove(key);
        specs.remove(key);
        journal.forget(key);
        // The shard may have been lost since the actor was passivated.
        if (cell.hasPassivated() && replicas.apply(ReplicaName.parse(key)).isHere(resident.shard())) {
            passivated.computeIfAbsent(resident.shard(), any -> new HashMap<>()).put(key, cell.actorType());
        }
        var name = ReplicaName.parse(key);
        if (replicas.apply(name).isUnknown(name)) {
            forgotten(key);
        }
        evictions.stopped(resident.shard(), key);
    }

    /** Late messages to a deleted actor need no forwarding. */
    @Override
    public void forgotten(String key) {
        if (!residents.containsKey(key)) {
            remembered.remove(key);
        }
    }

    @Override
    public void lost(Shard shard) {
        passivated.remove(shard);
        for (var each : List.copyOf(residents.values())) {
            if (each.shard().equals(shard)) {
                each.cell().retire(each.target());
            }
        }
    }

    @Override
    public void evict(Shard shard, Runnable evicted) {
        evictions.begin(shard, () -> lost(shard), evicted);
    }

    private List<HostedActor> residentsOf(Shard shard) {
        return residents.values().stream()
                .filter(each -> each.shard().equals(shard))
                .map(Resident::cell)
                .toList();
    }

    boolean isEvicting(Shard shard) {
        return evictions.isEnding(shard);
    }

    @Override
    public void resume(Shard shard) {
        evictions.end(shard);
    }
}
