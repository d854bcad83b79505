package dev.casty.cluster.directory;

import dev.casty.ActorSpec;
import dev.casty.ActorStoppedException;
import dev.casty.AskException;
import dev.casty.SystemEvent;
import dev.casty.cluster.OwnerUnavailableException;
import dev.casty.cluster.UnknownTypeException;
import dev.casty.cluster.link.ItemKind;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.messaging.ActorPaths;
import dev.casty.cluster.messaging.Forwarder;
import dev.casty.cluster.messaging.HostedActors;
import dev.casty.cluster.routing.ClusteredActorFactory;
import dev.casty.cluster.routing.EncodedSpec;
import dev.casty.cluster.routing.HandoverOrdering;
import dev.casty.cluster.routing.NamedTargets;
import dev.casty.cluster.routing.TargetContext;
import dev.casty.cluster.wire.Primitives;
import dev.casty.codec.CodecException;
import dev.casty.runtime.actor.host.HostedActor;
import dev.casty.runtime.actor.host.HostedSystem;
import dev.casty.spi.ActorType;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Hosts the unsharded clustered actors that the directory assigns to this node, and activates them on demand.
 * {@code ShardedActors} is the counterpart for sharded actors. Confined to the event loop.
 */
public final class RegisteredCells implements HostedActors {
    private final Peer self;
    private final Directory directory;
    private final ClusteredActorFactory factory;
    private final NamedTargets targets;
    private final HandoverOrdering handovers;
    private final HostedSystem events;
    private final Set<String> ownRoles;
    private final Map<String, Running> cells = new HashMap<>();

    private volatile Object ownership = new Object();

    public RegisteredCells(
            TargetContext context, Directory directory, ClusteredActorFactory factory, NamedTargets targets) {
        self = context.self();
        this.directory = directory;
        this.factory = factory;
        this.targets = targets;
        handovers = context.handovers();
        events = context.local();
        ownRoles = context.links().introductions().own().roles();
    }

    /** A local actor and the version of the registration under which it runs. */
    private record Running(HostedActor cell, long version) {}

    /** Returns the role that this node's release of the class needs. An unknown class fails where it is created. */
    String roleOf(EncodedSpec encoded) {
        try {
            return factory.typeOf(encoded).role();
        } catch (CodecException _) {
            return ActorType.MAIN_ROLE;
        }
    }

    /** Returns whether this node is leaving, so that another will create the actors that it can't. */
    boolean isClosed() {
        return events.isStopping();
    }

    /** Returns whether this node has an actor with this name, even a passivated one. */
    boolean has(String name) {
        return cells.containsKey(name);
    }

    /** Returns the named actor, activating it if necessary, or null if it is not here or can't be created. */
    @Override
    public @Nullable HostedActor hosted(String name) {
        return hosted(name, reason -> {});
    }

    /** Like {@link #hosted(String)}, for an actor that is due. */
    @Nullable
    HostedActor hostedForWakeUp(String name) {
        return hosted(name, reason -> events.wakeUpRefused(ActorPaths.pathOf(name), reason));
    }

    private @Nullable HostedActor hosted(String name, Consumer<String> onRefused) {
        var registration = directory.find(name).orElse(null);
        var running = cells.get(name);
        if (registration == null
                || registration.state() != Registration.State.ACTIVE
                || !registration.host().equals(self)
                || (running != null
                        && running.version() == registration.version()
                        && !running.cell().hasPassivated())) {
            return running == null ? null : running.cell();
        }
        try {
            return reactivate(registration);
        } catch (UnknownTypeException e) {
            events.publish(new SystemEvent.DeadLetter(
                    ActorPaths.pathOf(name), "the actor's state", String.valueOf(e.getMessage())));
            onRefused.accept(String.valueOf(e.getMessage()));
            return null;
        }
    }

    /** Whether an incarnation of this name is in memory, as opposed to none or a tombstone. */
    boolean isActive(String name) {
        var running = cells.get(name);
        return running != null && !running.cell().isTerminating();
    }

    /** Whether the actor of a registration is running, and can serve a spawn with this spec. */
    boolean serves(Registration registration, EncodedSpec wanted) {
        var running = cells.get(registration.name());
        return running != null && !running.cell().isTerminating() && factory.adopt(running.cell(), wanted);
    }

    /**
     * Runs an actor at the application's request.
     *
     * @throws UnknownTypeException with the reason, if it can't be created on this node
     */
    HostedActor spawn(Registration registration, @Nullable ActorSpec<?> given) {
        return start(registration, path -> factory.create(path, registration.encoded(), given));
    }

    private HostedActor reactivate(Registration registration) {
        return start(registration, path -> factory.reactivate(path, registration.encoded()));
    }

    private HostedActor start(Registration registration, Function<String, HostedActor> create) {
        var path = ActorPaths.pathOf(registration.name());
        var role = roleOf(registration.encoded());
        if (!ownRoles.contains(role)) { // a home with another release of the class may have chosen this node
            throw new UnknownTypeException(
                    path + " can't be created on " + self.address() + ", which lacks the role " + role);
        }
        try {
            return register(registration, create.apply(path));
        } catch (CodecException | IllegalArgumentException | IllegalStateException e) {
            // For example, the class is unknown here, or there is no journal for its state.
            throw new UnknownTypeException(path + " can't be created on " + self.address() + ": " + e.getMessage());
        }
    }

    private HostedActor register(Registration registration, HostedActor cell) {
        var encoded = registration.encoded();
        cells.put(registration.name(), new Running(cell, registration.version()));
        var idle = factory.passivateAfter(encoded);
        if (!idle.isZero()) {
            var target = targets.target(registration.name(), cell.actorType());
            cell.passivateAfter(idle, target);
            // Messages that arrived while it was being passivated go before new ones.
            handovers.started(cell, target);
        }
        return cell;
    }

    /** Stops the local actor if a newer registration has superseded its own. */
    void replaced(Registration by) {
        var running = cells.get(by.name());
        if (running != null && !(by.host().equals(self) && by.state() == Registration.State.ACTIVE)) {
            // It was created on both sides of a partition, and the other instance wins.
            cells.remove(by.name());
            running.cell().stopSuperseded();
            if (!by.host().equals(self)) {
                ownership = new Object();
            }
        }
    }

    /** Returns a token that changes whenever another node's instance supersedes one of these actors. Thread-safe. */
    public Object ownership() {
        return ownership;
    }

    /** Removes a stopped actor. Returns its registration, or null if that has been superseded. */
    @Nullable
    Registration stopped(HostedActor cell) {
        var name = ActorPaths.nameOf(cell);
        var running = cells.get(name);
        if (running == null || running.cell() != cell) {
            return null;
        }
        cells.remove(name);
        return directory
                .find(name)
                .filter(each -> each.version() == running.version())
                .orElse(null);
    }

    /** Returns null unless the actor is keyed, because senders locate other unsharded actors again instead. */
    @Override
    public @Nullable Forwarder forwarder(String name) {
        var type = factory.keyedType(name);
        return type == null ? null : targets.target(name, type);
    }

    @Override
    public void notHere(PeerLink from, String name) {
        from.send(out -> Primitives.writeString(out.writeByte(ItemKind.NOT_HERE), name));
    }

    @Override
    public AskException absenceFailure(PeerLink from, String name) {
        notHere(from, name);
        return absenceFailure(name);
    }

    /** Returns the reason why the named actor is not here. */
    AskException absenceFailure(String name) {
        var registration = directory.find(name).orElse(null);
        if (registration != null && registration.state() != Registration.State.ACTIVE) {
            return new ActorStoppedException(ActorPaths.pathOf(name) + " has stopped", null);
        }
        if (registration != null && registration.host().equals(self) && !has(name)) {
            // It belongs here but couldn't be created. Try again to obtain the reason.
            try {
                reactivate(registration);
            } catch (UnknownTypeException e) {
                return e;
            }
        }
        return new OwnerUnavailableException(ActorPaths.pathOf(name) + " is no longer on " + self.address()
                + ". The message was not handled, so it is safe to retry");
    }
}
