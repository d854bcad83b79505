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
import dev.casty.cluster.messaging.Forwarder;
import dev.casty.cluster.messaging.HostedActors;
import dev.casty.cluster.routing.ActorFactory;
import dev.casty.cluster.routing.ActorPaths;
import dev.casty.cluster.routing.EncodedSpec;
import dev.casty.cluster.routing.Handovers;
import dev.casty.cluster.routing.NamedTargets;
import dev.casty.cluster.wire.Primitives;
import dev.casty.codec.CodecException;
import dev.casty.runtime.host.HostedActor;
import dev.casty.runtime.host.HostedSystem;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The clustered actors without replicas that run on this node, as their registrations say. One that is to run here and does not begins with the next
 * message. See {@code ReplicatedCells} for those with replicas.
 *
 * <p>On the loop.
 */
public final class RegisteredCells implements HostedActors {
    private final Peer self;
    private final Directory directory;
    private final ActorFactory factory;
    private final NamedTargets targets;
    private final Handovers handovers;
    private final HostedSystem events;
    private final Map<String, Running> cells = new HashMap<>();

    /** Of one node. */
    public RegisteredCells(
            Peer self,
            Directory directory,
            ActorFactory factory,
            NamedTargets targets,
            Handovers handovers,
            HostedSystem events) {
        this.self = self;
        this.directory = directory;
        this.factory = factory;
        this.targets = targets;
        this.handovers = handovers;
        this.events = events;
    }

    /** An actor that runs here, and the version of the registration under which it does. */
    private record Running(HostedActor cell, long version) {}

    /** Whether there is one of this name, also if it has left memory. */
    boolean has(String name) {
        return cells.containsKey(name);
    }

    /** The actor of this name that runs here, or is to; null if it is elsewhere or nowhere, or can't be made. */
    @Override
    public @Nullable HostedActor hosted(String name) {
        var registration = directory.find(name).orElse(null);
        var running = cells.get(name);
        if (registration == null
                || registration.state() != Registration.State.ACTIVE
                || !registration.host().equals(self)
                || running != null
                        && running.version() == registration.version()
                        && !running.cell().hasPassivated()) {
            return running == null ? null : running.cell();
        }
        try {
            return reactivate(registration);
        } catch (UnknownTypeException e) {
            events.publish(new SystemEvent.DeadLetter(
                    ActorPaths.pathOf(name), "the actor's state", String.valueOf(e.getMessage())));
            return null;
        }
    }

    /** Whether an incarnation of this name is in memory, as opposed to none or a tombstone. */
    boolean isActive(String name) {
        var running = cells.get(name);
        return running != null && !running.cell().endsSoon();
    }

    /** Whether the actor of a registration is running, and can serve a spawn with this spec. */
    boolean serves(Registration registration, EncodedSpec wanted) {
        var running = cells.get(registration.name());
        return running != null && !running.cell().endsSoon() && factory.adopt(running.cell(), wanted);
    }

    /**
     * Runs an actor at the application's request.
     *
     * @throws UnknownTypeException with the reason, if it can't be created on this node
     */
    HostedActor spawn(Registration registration, @Nullable ActorSpec<?> given) {
        return begin(registration, path -> factory.make(path, registration.encoded(), given));
    }

    private HostedActor reactivate(Registration registration) {
        return begin(registration, path -> factory.reactivate(path, registration.encoded()));
    }

    private HostedActor begin(Registration registration, Function<String, HostedActor> create) {
        var path = ActorPaths.pathOf(registration.name());
        try {
            return register(registration, create.apply(path));
        } catch (CodecException | IllegalArgumentException | IllegalStateException e) {
            // The class is not known here, say, or there is no journal for its state.
            throw new UnknownTypeException(path + " can't be made on " + self.address() + ": " + e.getMessage());
        }
    }

    private HostedActor register(Registration registration, HostedActor cell) {
        var encoded = registration.encoded();
        cells.put(registration.name(), new Running(cell, registration.version()));
        var idle = factory.passivateAfter(encoded);
        if (!idle.isZero()) {
            var target = targets.target(registration.name(), cell.actorType());
            cell.passivateAfter(idle, target);
            // What came in the moment in which it left goes before what comes now.
            handovers.began(cell, target);
        }
        return cell;
    }

    /** Something is said of an actor that overrides what was known, and so the registration under which it runs here. */
    void replaced(Registration by) {
        var running = cells.get(by.name());
        if (running != null && !(by.host().equals(self) && by.state() == Registration.State.ACTIVE)) {
            // It was made twice, on two sides of a partition, and the other one stays.
            cells.remove(by.name());
            running.cell().requestStop();
        }
    }

    /** An actor that ran here has stopped. The registration under which it did; null if that does not count any more. */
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

    /** Nothing does: who sends to such an actor looks for it anew. */
    @Override
    public @Nullable Forwarder forwarder(String name) {
        return null;
    }

    @Override
    public void notHere(PeerLink from, String name) {
        from.say(out -> Primitives.writeText(out.writeByte(ItemKind.NOT_HERE), name));
    }

    @Override
    public AskException absence(PeerLink from, String name) {
        notHere(from, name);
        return absence(name);
    }

    /** Why there is no actor of this name here. */
    AskException absence(String name) {
        var registration = directory.find(name).orElse(null);
        if (registration != null && registration.state() != Registration.State.ACTIVE) {
            return new ActorStoppedException(ActorPaths.pathOf(name) + " has stopped", null);
        }
        if (registration != null && registration.host().equals(self) && !has(name)) {
            // It is to run here, and could not be made: once more, for the reason.
            try {
                reactivate(registration);
            } catch (UnknownTypeException e) {
                return e;
            }
        }
        return new OwnerUnavailableException(ActorPaths.pathOf(name) + " is not on " + self.address()
                + " any more. Nobody has handled the message: ask again");
    }
}
