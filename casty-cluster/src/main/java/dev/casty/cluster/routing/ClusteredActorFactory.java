package dev.casty.cluster.routing;

import dev.casty.ActorSpec;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.messaging.ActorPaths;
import dev.casty.codec.CodecException;
import dev.casty.runtime.actor.host.HostedActor;
import dev.casty.runtime.actor.host.HostedSystem;
import dev.casty.runtime.durable.spec.TypeIndex;
import dev.casty.spi.ActorType;
import dev.casty.spi.Addresses;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Creates clustered actors on this node from their serialized specs. Runs on the loop. */
public final class ClusteredActorFactory {
    private final HostedSystem local;
    private final TypeIndex types;
    private final Addresses addresses;
    private final SpecEncoder specs;
    private final ProgramCompatibility compatibility;

    public ClusteredActorFactory(
            HostedSystem local, TypeIndex types, Addresses addresses, ProgramCompatibility compatibility) {
        this.local = local;
        this.types = types;
        this.addresses = addresses;
        specs = new SpecEncoder(addresses, Integer.MAX_VALUE);
        this.compatibility = compatibility;
    }

    public ActorType<?, ?> typeOf(EncodedSpec encoded) {
        return types.require(encoded.type());
    }

    /**
     * Returns the local actor at a path, creating it if necessary from the original spec, if given, or its encoding.
     */
    public HostedActor create(String path, EncodedSpec encoded, @Nullable ActorSpec<?> given) {
        var spec = given == null ? encoded.spec(typeOf(encoded), addresses) : given;
        // The spec of a keyed actor accompanies messages, including duplicates that must not revive a deleted actor.
        var cell = spec.durable() && ActorPaths.isKeyed(path, spec.type())
                ? local.reactivate(path, spec)
                : local.spawn(path, spec);
        compatibility.recordCreated(encoded);
        return cell;
    }

    /** Like {@link #create}, for the message to a keyed durable actor that may take part in transactions. */
    public HostedActor createOnDemand(String path, EncodedSpec encoded, @Nullable ActorSpec<?> given) {
        var cell = local.activateOnDemand(path, given == null ? encoded.spec(typeOf(encoded), addresses) : given);
        compatibility.recordCreated(encoded);
        return cell;
    }

    /** Adds what a keyed actor's name implies to a spec that has only the class, as a single process may store it. */
    public EncodedSpec complete(String path, EncodedSpec encoded) {
        var key = encoded.bytes().length == 0 ? typeOf(encoded).key() : null;
        var spec = key == null ? null : key.parse(ActorPaths.withoutScope(path));
        return spec == null
                ? encoded
                : EncodedSpec.of(spec.scope(ClusterScope.cluster()), addresses, Integer.MAX_VALUE);
    }

    /**
     * Like {@link #create}, but for a message or a wake-up rather than a spawn. It doesn't start a deleted actor. If
     * the spec has only the class, the actor completes its deliveries without an instance, until it is spawned.
     */
    public HostedActor reactivate(String path, EncodedSpec encoded) {
        if (encoded.bytes().length == 0) {
            return local.addPlaceholder(path, typeOf(encoded));
        }
        var spec = encoded.spec(typeOf(encoded), addresses);
        var cell = spec.durable() ? local.reactivate(path, spec) : local.spawn(path, spec);
        compatibility.recordCreated(encoded);
        return cell;
    }

    /** Returns the spec that the name of a keyed durable actor implies. Thread-safe. */
    public EncodedSpec impliedSpec(NamedTarget target) {
        return new EncodedSpec(
                target.type().stableName(),
                () -> specs.encode(target.keyedSpec()).bytes());
    }

    /** Returns whether a running actor can serve a spawn. If not, it was reactivated and has to be replaced. */
    public boolean adopt(HostedActor cell, EncodedSpec wanted) {
        try {
            return cell.adopt(wanted.spec(typeOf(wanted), addresses));
        } catch (CodecException _) {
            return true; // This node could not create the replacement.
        }
    }

    public ProgramCompatibility compatibility() {
        return compatibility;
    }

    /** Returns whether this program version has a constructor for the spec's arguments. */
    public boolean canCreate(EncodedSpec encoded) {
        try {
            var _ = encoded.spec(typeOf(encoded), addresses);
            return true;
        } catch (CodecException _) {
            return false;
        }
    }

    /** Returns the idle time after which the actor is passivated, or zero for never. */
    public Duration passivateAfter(EncodedSpec encoded) {
        return encoded.bytes().length == 0 ? Duration.ZERO : encoded.passivateAfter(addresses);
    }

    /** Returns the keyed class to which a cluster-wide name belongs, or null. */
    public @Nullable ActorType<?, ?> keyedType(String name) {
        for (var each : types.keys()) {
            if (ActorPaths.isKeyed(name, each.type())) {
                return each.type();
            }
        }
        return null;
    }
}
