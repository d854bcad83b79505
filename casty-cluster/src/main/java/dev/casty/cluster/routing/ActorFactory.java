package dev.casty.cluster.routing;

import dev.casty.ActorSpec;
import dev.casty.codec.CodecException;
import dev.casty.runtime.host.HostedActor;
import dev.casty.runtime.host.HostedSystem;
import dev.casty.runtime.host.TypeIndex;
import dev.casty.spi.ActorType;
import dev.casty.spi.Addresses;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Makes clustered actors on this node, as their specs say that have travelled. On the loop. */
public final class ActorFactory {
    private final HostedSystem local;
    private final TypeIndex types;
    private final Addresses addresses;
    private final ProgramMatch match;

    /**
     * Of one node.
     *
     * @param types the actor classes that are known here
     * @param addresses how refs in specs are read
     * @param match is told what is made
     */
    public ActorFactory(HostedSystem local, TypeIndex types, Addresses addresses, ProgramMatch match) {
        this.local = local;
        this.types = types;
        this.addresses = addresses;
        this.match = match;
    }

    /** The class of an actor. */
    public ActorType<?, ?> typeOf(EncodedSpec encoded) {
        return types.require(encoded.type());
    }

    /**
     * The actor at a path of this machine: the one that exists, or a new one.
     *
     * @param given the spec itself, if it is known here
     */
    public HostedActor make(String path, EncodedSpec encoded, @Nullable ActorSpec<?> given) {
        var spec = given == null ? encoded.spec(typeOf(encoded), addresses) : given;
        var made = local.spawn(path, spec);
        match.made(encoded);
        return made;
    }

    /** As {@link #make}, for a message or a wake-up rather than a spawn. A deleted actor is not started by it. */
    public HostedActor reactivate(String path, EncodedSpec encoded) {
        var spec = encoded.spec(typeOf(encoded), addresses);
        var made = spec.durable() ? local.reactivate(path, spec) : local.spawn(path, spec);
        match.made(encoded);
        return made;
    }

    /** Whether a running actor can serve a spawn. If not, it was reactivated, and has to be replaced. */
    public boolean adopt(HostedActor cell, EncodedSpec wanted) {
        try {
            return cell.adopt(wanted.spec(typeOf(wanted), addresses));
        } catch (CodecException e) {
            return true; // this node could not create the replacement
        }
    }

    /** What other nodes want to know of the actors that it makes. */
    public ProgramMatch match() {
        return match;
    }

    /** Whether the actor's class has a constructor for the arguments here: those may be of another version of the program. */
    public boolean canMake(EncodedSpec encoded) {
        try {
            var unused = encoded.spec(typeOf(encoded), addresses);
            return true;
        } catch (CodecException e) {
            return false;
        }
    }

    /** After how long without a message such an actor leaves memory; zero if it stays. */
    public Duration passivateAfter(EncodedSpec encoded) {
        return encoded.passivateAfter(addresses);
    }
}
