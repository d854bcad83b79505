package dev.casty.cluster.directory;

import dev.casty.ActorSpec;
import dev.casty.cluster.NodeUnreachableException;
import dev.casty.cluster.OwnerUnavailableException;
import dev.casty.cluster.UnknownTypeException;
import dev.casty.cluster.directory.Resolution.AskHome;
import dev.casty.cluster.directory.Resolution.AskHost;
import dev.casty.cluster.directory.Resolution.Found;
import dev.casty.cluster.directory.Resolution.Later;
import dev.casty.cluster.directory.Resolution.Refused;
import dev.casty.cluster.link.ActorAddress;
import dev.casty.cluster.link.ItemKind;
import dev.casty.cluster.link.MemberRoles;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.link.PeerLinks;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.messaging.ActorPaths;
import dev.casty.cluster.routing.ActorLocator;
import dev.casty.cluster.routing.ActorLookups;
import dev.casty.cluster.routing.EncodedSpec;
import dev.casty.cluster.routing.NamedTarget;
import dev.casty.cluster.routing.ScopeCheck;
import dev.casty.cluster.routing.TargetContext;
import dev.casty.cluster.view.MembershipView;
import dev.casty.cluster.wire.FailureCodec;
import dev.casty.cluster.wire.Primitives;
import dev.casty.runtime.actor.failure.OutcomeCodec;
import io.netty.buffer.ByteBuf;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Locates unsharded clustered actors through the directory, and creates them if they don't exist.
 *
 * <p>Only the first home node of a name on the ring may create its actor, so concurrent spawns get the same one. If
 * it lacks the actor's role, it chooses the next node on the ring that has it. The actor stays where it was created for
 * as long as that node lives, even if the ring changes.
 * {@code ShardedActorLocator} is the counterpart for sharded actors. Confined to the event loop.
 */
public final class DirectoryLookup implements ActorLocator {
    /** How long a lookup is retried before its waiting messages fail. */
    private static final long TIMEOUT_NANOS = 10_000_000_000L;

    private static final int NO_SPEC = 0;
    private static final int SPEC = 1;
    /** The actor must be created on the requesting node. */
    private static final int SPEC_FOR_ASKER = 2;

    private static final int FOUND = 1;
    private static final int REFUSED = 2;
    private static final int NOT_HOME = 3;

    private final Peer self;
    private final Directory directory;
    private final Registrar registrar;
    private final RegisteredCells cells;
    private final HandoffTracker handoffs;
    private final MembershipView view;
    private final PeerLinks links;
    private final MemberRoles roles;
    private final RemoteCreations creations;
    private final ScopeCheck scopes;
    private final ActorLookups<Peer> searches;

    @SuppressWarnings("this-escape") // no lookup runs before the node has started
    DirectoryLookup(
            TargetContext context,
            Directory directory,
            Registrar registrar,
            RegisteredCells cells,
            HandoffTracker handoffs,
            MembershipView view,
            ScopeCheck scopes) {
        self = context.self();
        this.directory = directory;
        this.registrar = registrar;
        this.cells = cells;
        this.handoffs = handoffs;
        this.view = view;
        links = context.links();
        roles = new MemberRoles(self, view, links.introductions());
        creations = new RemoteCreations(self, directory, cells, registrar, view, links.requests());
        this.scopes = scopes;
        searches = new ActorLookups<>(context, TIMEOUT_NANOS, this::locate);
    }

    // ---- lookups for local senders

    @Override
    public void locate(NamedTarget target) {
        searches.locate(target);
    }

    private void locate(NamedTarget target, @Nullable ActorSpec<?> spec, @Nullable EncodedSpec encoded) {
        var request =
                encoded == null ? null : new SpawnRequest(encoded, spec, EncodedSpec.isPinned(spec) ? self : null);
        lookUp(target.name(), target.type().stableName(), request, result -> {
            switch (result) {
                case Found found -> settle(target, found.registration(), request);
                case Refused refused -> searches.fail(target, refused.failure());
                case AskHome ask -> askHome(target, encoded, ask.home());
                case AskHost ask -> throw new AssertionError(ask);
                case Later _ -> locateAgain(target);
            }
        });
    }

    private void settle(NamedTarget target, Registration registration, @Nullable SpawnRequest request) {
        searches.end(target);
        var spawn = registration.encoded().bound() ? request : null;
        if (registration.host().equals(self)) {
            if (spawn != null) {
                registrar.spawned(registration.name(), spawn.encoded(), spawn.spec());
            }
            var cell = cells.hosted(registration.name());
            if (cell != null && cell.isTerminating() && (target.isKeyed() || !target.isSpawnPending())) {
                // A stop may wait for the disk, and the route would repeat the lookup without a pause until then.
                locateAgain(target);
            } else if (cell != null) {
                target.found(cell);
            } else {
                var failure = cells.absenceFailure(registration.name());
                searches.fail(target, () -> failure);
            }
        } else {
            var link = links.to(registration.host());
            // Precedes the first message, in case the host hasn't received the registration yet.
            link.send(out -> {
                registration.write(out.writeByte(ItemKind.REGISTERED));
                if (spawn != null) {
                    spawn.encoded().write(out);
                }
            });
            target.found(link);
        }
    }

    private void locateAgain(NamedTarget target) {
        if (searches.retry(target)) {
            return;
        }
        searches.end(target);
        target.notFound(() -> new NodeUnreachableException(
                "could not locate " + target.path() + ": its home node in the directory is not responding"));
        // Other nodes may rely on a spawn, and its caller can't be notified, so it is retried until a home responds.
        var spec = target.pendingSpec();
        if (spec != null) {
            target.requestSpawn(spec);
        }
    }

    private void askHome(NamedTarget target, @Nullable EncodedSpec encoded, Peer home) {
        searches.ask(
                target,
                home,
                links.to(home),
                ItemKind.LOCATE,
                out -> {
                    if (encoded == null) {
                        out.writeByte(NO_SPEC);
                    } else {
                        encoded.write(
                                out.writeByte(EncodedSpec.isPinned(target.pendingSpec()) ? SPEC_FOR_ASKER : SPEC));
                    }
                },
                () -> locateAgain(target));
    }

    /** Handles a home node's response. */
    public void located(PeerLink from, ByteBuf item) {
        var search = searches.answered(Primitives.readVarint(item), from.peer());
        if (search == null) {
            return;
        }
        switch (Primitives.readByte(item)) {
            case FOUND -> {
                var registration = Registration.read(item);
                registrar.apply(registration);
                settle(search.target(), directory.find(registration.name()).orElse(registration), null);
            }
            case REFUSED -> searches.fail(search.target(), FailureCodec.read(item)::toException);
            default -> locateAgain(search.target());
        }
    }

    /** Wakes the named actor or one of its descendants for a reminder, if its state is on this node. */
    public void wake(String name, List<String> below) {
        directory.find(name).filter(each -> !each.isGone()).ifPresent(result -> {
            var request = new SpawnRequest(result.encoded(), null, null);
            if (lookUp(name, result.encoded().type(), request) instanceof Found found
                    && found.registration().host().equals(self)) {
                var cell = cells.hostedForWakeUp(name);
                if (cell != null) {
                    cell.checkReminders(below);
                }
            }
        });
    }

    /** Retries the lookups that were sent to a peer that has been declared dead. */
    public void failed(Peer peer) {
        searches.failed(peer).forEach(each -> locateAgain(each.target()));
    }

    // ---- resolving names for this node and others

    /** Handles a lookup request from another node. */
    public void locate(PeerLink from, ByteBuf item) {
        long number = Primitives.readVarint(item);
        var name = Primitives.readString(item, ActorAddress.MAX_NAME_BYTES);
        var type = Primitives.readString(item, EncodedSpec.MAX_TYPE_BYTES);
        int flag = Primitives.readByte(item);
        var request = flag == NO_SPEC
                ? null
                : new SpawnRequest(EncodedSpec.read(item), null, flag == SPEC_FOR_ASKER ? from.peer() : null);
        lookUp(
                name,
                type,
                request,
                result -> from.send(out -> {
                    Primitives.writeVarint(out.writeByte(ItemKind.LOCATED), number);
                    switch (result) {
                        case Found found -> found.registration().write(out.writeByte(FOUND));
                        case Refused refused ->
                            FailureCodec.write(
                                    out.writeByte(REFUSED), refused.failure().get());
                        // The two nodes disagree about the membership.
                        case AskHome _ -> out.writeByte(NOT_HOME);
                        case AskHost ask -> throw new AssertionError(ask);
                        case Later _ -> out.writeByte(NOT_HOME);
                    }
                }));
    }

    /**
     * A request to create the actor if it doesn't exist.
     *
     * @param encoded the serialized spec
     * @param spec the original spec, if the request is local
     * @param pinnedTo the node on which the actor must run, if any
     */
    private record SpawnRequest(
            EncodedSpec encoded,
            @Nullable ActorSpec<?> spec,
            @Nullable Peer pinnedTo) {}

    /** Resolves a name, asynchronously if the journal or other nodes must be checked first. */
    private void lookUp(String name, String type, @Nullable SpawnRequest request, Consumer<Resolution> then) {
        lookUpChecked(name, type, request, result -> {
            if (result instanceof AskHost(var proposed)) {
                creations.request(proposed, then);
            } else {
                then.accept(result);
            }
        });
    }

    private void lookUpChecked(String name, String type, @Nullable SpawnRequest request, Consumer<Resolution> then) {
        var other = request == null ? null : boundToOtherClass(name, type);
        var host = other == null ? null : hostOf(other);
        if (host != null && !host.equals(self)) {
            then.accept(new AskHome(host)); // only the host knows whether that actor is deleted
        } else if (other != null
                && host != null
                && request != null
                && (request.pinnedTo() == null || request.pinnedTo().equals(self))) {
            registrar.replaceIfDeleted(
                    other, request.encoded(), request.spec(), () -> then.accept(lookUp(name, type, request)));
        } else if (request == null || !isCreatedHere(name)) {
            then.accept(lookUp(name, type, request));
        } else {
            scopes.check(
                    ActorPaths.pathOf(name),
                    request.encoded(),
                    refusal -> then.accept(refusal == null ? lookUp(name, type, request) : new Refused(refusal)));
        }
    }

    /** Returns the registration of a durable actor of another class that has this name, or null. */
    private @Nullable Registration boundToOtherClass(String name, String type) {
        return directory
                .find(name)
                .filter(each -> !each.isGone()
                        && each.encoded().bound()
                        && !each.encoded().type().equals(type))
                .orElse(null);
    }

    /** Returns whether the name is free and this node is responsible for creating its actor. */
    private boolean isCreatedHere(String name) {
        var registered = directory.find(name).orElse(null);
        return (registered == null || registered.isGone()) && handoffs.isComplete() && self.equals(view.homeOf(name));
    }

    private Resolution lookUp(String name, String type, @Nullable SpawnRequest request) {
        var registered = directory.find(name).orElse(null);
        if (registered != null && registered.state() != Registration.State.GONE) {
            if (registrar.isBeingDeleted(registered)) {
                return new Later();
            }
            if (!registered.encoded().type().equals(type)) {
                return new Refused(() -> new UnknownTypeException("the name '" + name + "' belongs to a "
                        + registered.encoded().type() + ", not a " + type + ": choose another name"));
            }
            var host = hostOf(registered);
            if (host != null && (registered.state() == Registration.State.ACTIVE || request != null)) {
                return new Found(activeAt(registered, host, request));
            }
            if (host == null && registered.encoded().bound()) {
                return new Refused(() ->
                        new OwnerUnavailableException(ActorPaths.pathOf(name) + " has its state in the journal of "
                                + registered.host().address()
                                + ", which is unavailable; the actor resumes when that node is back."
                                + " Retry then, or give the actor replicas"));
            }
        }
        return atHome(name, registered, request);
    }

    /** Returns the live process that hosts the actor, which for a bound actor may be a restart of its node, or null. */
    private @Nullable Peer hostOf(Registration registration) {
        var host = registration.host();
        if (view.isLive(host)) {
            return host;
        }
        return registration.encoded().bound() ? view.liveAt(host.address()) : null;
    }

    private Registration activeAt(Registration registered, Peer host, @Nullable SpawnRequest request) {
        boolean isThere = registered.state() == Registration.State.ACTIVE
                && registered.host().equals(host);
        // The registration may be from an earlier run that used different arguments.
        var encoded =
                request == null ? registered.encoded() : registered.encoded().replacedBy(request.encoded());
        boolean mustStartHere = host.equals(self) && !cells.has(registered.name());
        if (isThere && !(mustStartHere && !encoded.equals(registered.encoded()))) {
            return registered;
        }
        var next = registered.with(encoded).next(host, Registration.State.ACTIVE);
        registrar.register(next);
        return next;
    }

    /** Only the home node may create an actor or report that it doesn't exist. */
    private Resolution atHome(String name, @Nullable Registration registered, @Nullable SpawnRequest request) {
        var home = view.homeOf(name);
        if (home == null || registrar.isDoubtful(name)) {
            return new Later();
        }
        if (!home.equals(self)) {
            return new AskHome(home);
        }
        return handoffs.isComplete() && !creations.isPending(name) ? create(name, registered, request) : new Later();
    }

    private Resolution create(String name, @Nullable Registration registered, @Nullable SpawnRequest request) {
        var effective = request == null && registered != null && registered.state() == Registration.State.ACTIVE
                ? new SpawnRequest(registered.encoded(), null, null)
                : request;
        if (effective == null) {
            return new Refused(
                    () -> OutcomeCodec.missing(ActorPaths.pathOf(name) + ": it has stopped or was never spawned")
                            .cause());
        }
        long version = (registered == null ? directory.latest() : registered.version()) + 1;
        if (effective.pinnedTo() != null) {
            return register(name, effective, effective.pinnedTo(), version);
        }
        var role = cells.roleOf(effective.encoded());
        var candidates = roles.own().contains(role) ? List.of(self) : roles.preferenceOf(name, 1, role);
        if (candidates.isEmpty()) {
            return new Refused(
                    () -> new OwnerUnavailableException(ActorPaths.pathOf(name) + " needs a node with the role " + role
                            + ", and the cluster has none. The message was not handled; start such a node"));
        }
        var host = candidates.getFirst();
        if (host.equals(self)) {
            return register(name, effective, self, version);
        }
        return roles.of(host).isEmpty()
                ? new Later()
                : new AskHost(new Registration(name, effective.encoded(), host, version, Registration.State.ACTIVE));
    }

    private Resolution register(String name, SpawnRequest request, Peer host, long version) {
        // An actor that is stopping here must not wait for this node to be gone.
        boolean canWait = request.spec() == null;
        if (canWait && cells.isClosed()) {
            return new Later();
        }
        var registration = new Registration(name, request.encoded(), host, version, Registration.State.ACTIVE);
        try {
            registrar.create(registration, request.spec());
            return new Found(registration);
        } catch (UnknownTypeException e) {
            return canWait && cells.isClosed() ? new Later() : new Refused(() -> e);
        }
    }
}
