package dev.casty.cluster.replicas;

import dev.casty.AskException;
import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.OwnerUnavailableException;
import dev.casty.cluster.link.ItemKind;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.messaging.HostedActors;
import dev.casty.cluster.messaging.Limits;
import dev.casty.cluster.ownership.OwnershipSettings;
import dev.casty.cluster.ownership.ShardActors;
import dev.casty.cluster.replication.ReplicaName;
import dev.casty.cluster.replication.Shard;
import dev.casty.cluster.replication.SharedStates;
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
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The replicated actors that run on this node, and those that did. One that has left memory begins again with the next message; one whose shard has gone
 * to another node is remembered, so that what it has not handled, and what comes late, can go after it.
 *
 * <p>On the loop, but for what says otherwise.
 */
final class ReplicatedCells implements ShardActors, HostedActors {
    /** Who was here once is remembered, so that what comes late can be sent on. */
    private static final int MAX_REMEMBERED = 10_000;

    private final NodeAddress self;
    private final ActorFactory factory;
    private final NamedTargets targets;
    private final Handovers handovers;
    private final Function<ReplicaName, Replicas> replicas;
    private final StateJournal journal;
    private final Map<String, Resident> residents = new ConcurrentHashMap<>();
    /** How those are made that run here, or are about to: they may write before they are residents. */
    private final Map<String, EncodedSpec> specs = new ConcurrentHashMap<>();

    private final Evictions evictions;
    /** Of each shard that is this node's, who has left memory: others still send here what is for them. */
    private final Map<Shard, Map<String, ActorType<?, ?>>> passivated = new HashMap<>();

    /** By class, which is all that has to be known: with its target a cell would stay in memory. */
    private final Map<String, ActorType<?, ?>> remembered = new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, ActorType<?, ?>> eldest) {
            return size() > MAX_REMEMBERED;
        }
    };

    /**
     * Of one node.
     *
     * @param replicas how those of an actor are kept
     * @param wakesActors whether the journal of this node does
     * @param shared the states in the journal that all nodes share; null if each has one of its own
     * @param closing whether the node ends
     */
    ReplicatedCells(
            TargetContext context,
            ActorFactory factory,
            NamedTargets targets,
            Handovers handovers,
            Function<ReplicaName, Replicas> replicas,
            Limits limits,
            OwnershipSettings settings,
            boolean wakesActors,
            @Nullable SharedStates shared,
            BooleanSupplier closing,
            Deletions deletions) {
        self = context.self().address();
        this.factory = factory;
        this.targets = targets;
        this.handovers = handovers;
        this.replicas = replicas;
        evictions = new Evictions(context.loop(), settings.workNanos(), settings.patienceNanos(), this::residentsOf);
        journal = shared == null
                ? new ReplicatedJournal(
                        replicas, this::spec, context.loop(), limits, wakesActors, closing, deletions::announce)
                : new SharedStateJournal(shared, replicas, this::spec, closing, deletions::announce);
    }

    /** An actor that runs here. */
    record Resident(HostedActor cell, EncodedSpec encoded, NamedTarget target, Shard shard) {}

    /** Where their states are kept. Any thread. */
    OpenJournal journal() {
        return journal;
    }

    // ---- who is here

    /** Lets an actor run. Throws {@link CodecException} or {@link IllegalArgumentException} if it can't be made on this node. */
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
        // Also if nobody of this node has asked for it: what comes for it when it moves must not overtake its mail.
        handovers.began(cell, target);
        forgetPassivated(shard, key);
        var idle = factory.passivateAfter(encoded);
        if (!idle.isZero()) {
            cell.passivateAfter(idle, target);
        }
        return cell;
    }

    /** Whether this program has a constructor for these arguments. */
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

    /** The actor of this key, also if it is about to end; null if it is not here. */
    @Nullable
    Resident resident(String key) {
        return residents.get(key);
    }

    /** The actor of this key that runs here. */
    @Override
    public @Nullable HostedActor hosted(String key) {
        var resident = residents.get(key);
        return resident == null || resident.cell().endsSoon() ? null : resident.cell();
    }

    /** How the actor of a key, or whose child has it, is made; null if it does not run here. Any thread. */
    @Nullable
    private EncodedSpec spec(String key) {
        return specs.get(ReplicaName.parse(key).root());
    }

    // ---- who was here

    /** How many actors run here, or did so and are remembered. */
    int known() {
        return remembered.size();
    }

    /** Who knows where what came here in vain is to go; null if nobody does. */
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

    /** Who begins the actor of a name again that has left memory here; null if there is none. */
    @Nullable
    NamedTarget asleep(String name) {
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

    /** Who sends something for an actor that is not here is told to look for it; not if it begins here again. */
    @Override
    public void notHere(PeerLink from, String key) {
        if (!sleepsHere(key)) {
            sayNotHere(from, key);
        }
    }

    private void sayNotHere(PeerLink from, String key) {
        from.say(out -> Primitives.writeText(out.writeByte(ItemKind.NOT_HERE), key));
    }

    /** Why a message could not be sent on. */
    @Override
    public AskException absence(PeerLink from, String key) {
        sayNotHere(from, key);
        var name = ReplicaName.parse(key);
        if (replicas.apply(name).isUnknown(name)) {
            return Activations.absence(key);
        }
        return new OwnerUnavailableException(
                key + " is not on " + self + " any more. Nobody has handled the message: ask again");
    }

    // ---- ending

    /**
     * It is not to run here any more, or not as it is: what it has not handled goes on where it belongs. A child ends with its topmost
     * parent, as nobody else can begin it again.
     */
    void retire(String key) {
        var resident = residents.get(ReplicaName.parse(key).root());
        if (resident != null) {
            resident.cell().retire(resident.target());
        }
    }

    /** It belongs to another node now, also if it has left memory. */
    void movedAway(Shard shard, String key) {
        forgetPassivated(shard, key);
        retire(key);
    }

    /** An actor's state is somebody else's. */
    void lost(HostedActor cell) {
        var resident = residents.get(cell.path());
        if (resident != null && resident.cell() == cell) {
            cell.retire(resident.target());
        } else {
            cell.requestStop();
        }
    }

    /** An actor that ran here has stopped. */
    void stopped(HostedActor cell) {
        var key = cell.path();
        var resident = residents.get(key);
        if (resident == null || resident.cell() != cell) {
            return;
        }
        residents.remove(key);
        specs.remove(key);
        journal.forget(key);
        // The shard may have been lost since it left.
        if (cell.hasPassivated() && replicas.apply(ReplicaName.parse(key)).isHere(resident.shard())) {
            passivated.computeIfAbsent(resident.shard(), any -> new HashMap<>()).put(key, cell.actorType());
        }
        var name = ReplicaName.parse(key);
        if (replicas.apply(name).isUnknown(name)) {
            forgotten(key);
        }
        evictions.stopped(resident.shard(), key);
    }

    /** Nothing that comes late can go on to a deleted actor. */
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

    /** Whether the actors of a shard end, so that none may begin. */
    boolean isEvicting(Shard shard) {
        return evictions.isEnding(shard);
    }

    @Override
    public void resume(Shard shard) {
        evictions.end(shard);
    }
}
