package dev.casty.cluster.directory;

import dev.casty.ActorSpec;
import dev.casty.ActorStoppedException;
import dev.casty.AskException;
import dev.casty.cluster.NodeUnreachableException;
import dev.casty.cluster.OwnerUnavailableException;
import dev.casty.cluster.UnknownTypeException;
import dev.casty.cluster.link.ActorAddress;
import dev.casty.cluster.link.ItemKind;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.link.PeerLinks;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.messaging.Limits;
import dev.casty.cluster.routing.ActorPaths;
import dev.casty.cluster.routing.ActorSearch;
import dev.casty.cluster.routing.EncodedSpec;
import dev.casty.cluster.routing.NamedTarget;
import dev.casty.cluster.routing.ScopeCheck;
import dev.casty.cluster.routing.SearchTable;
import dev.casty.cluster.transport.Loop;
import dev.casty.cluster.view.MembershipView;
import dev.casty.cluster.wire.FailureCodec;
import dev.casty.cluster.wire.Primitives;
import dev.casty.spi.Addresses;
import io.netty.buffer.ByteBuf;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Locates unreplicated clustered actors through the directory, and creates them if they don't exist.
 *
 * <p>Only the first home node of a name on the ring may create its actor, so concurrent spawns get the same one. The
 * actor stays where it was created for as long as that node lives, even if the ring changes. {@code OwnerSearch} is the
 * counterpart for replicated actors. Confined to the event loop.
 */
public final class HomeSearch implements ActorSearch {
    /** How long a lookup is retried before its waiting messages fail. */
    private static final long PATIENCE_NANOS = 10_000_000_000L;

    private static final int NO_SPEC = 0;
    private static final int SPEC = 1;
    /** The actor must be created on the requesting node. */
    private static final int SPEC_FOR_ASKER = 2;

    private static final int FOUND = 1;
    private static final int REFUSED = 2;
    private static final int NOT_HOME = 3;

    private final Peer self;
    private final Directory directory;
    private final Registrations registrations;
    private final RegisteredCells cells;
    private final Briefings briefings;
    private final MembershipView view;
    private final PeerLinks links;
    private final ScopeCheck scopes;
    private final SearchTable<Peer> searches;

    @SuppressWarnings("this-escape") // no lookup runs before the node has started
    HomeSearch(
            Peer self,
            Directory directory,
            Registrations registrations,
            RegisteredCells cells,
            Briefings briefings,
            MembershipView view,
            PeerLinks links,
            ScopeCheck scopes,
            Loop loop,
            Addresses addresses,
            Limits limits) {
        this.self = self;
        this.directory = directory;
        this.registrations = registrations;
        this.cells = cells;
        this.briefings = briefings;
        this.view = view;
        this.links = links;
        this.scopes = scopes;
        searches = new SearchTable<>(loop, addresses, limits, PATIENCE_NANOS, this::locate);
    }

    // ---- lookups for local senders

    @Override
    public void locate(NamedTarget target) {
        searches.locate(target);
    }

    private void locate(NamedTarget target, @Nullable ActorSpec<?> spec, @Nullable EncodedSpec encoded) {
        var wanted = encoded == null ? null : new Wanted(encoded, spec, self);
        lookUp(target.name(), target.type().stableName(), wanted, known -> {
            switch (known) {
                case Found found -> settle(target, found.registration(), wanted);
                case Refused refused -> searches.lose(target, refused.why());
                case AskHome ask -> askHome(target, encoded, ask.home());
                case Later later -> locateAgain(target);
            }
        });
    }

    private void settle(NamedTarget target, Registration registration, @Nullable Wanted wanted) {
        searches.end(target);
        var spawn = registration.encoded().bound() ? wanted : null;
        if (registration.host().equals(self)) {
            if (spawn != null) {
                registrations.spawned(registration.name(), spawn.encoded(), spawn.spec());
            }
            var cell = cells.hosted(registration.name());
            if (cell != null) {
                target.found(cell);
            } else {
                var why = cells.absence(registration.name());
                searches.lose(target, () -> why);
            }
        } else {
            var link = links.to(registration.host());
            // Precedes the first message, in case the host hasn't received the registration yet. Older versions ignore
            // the spec that follows it.
            link.say(out -> {
                registration.write(out.writeByte(ItemKind.REGISTERED));
                if (spawn != null) {
                    spawn.encoded().write(out);
                }
            });
            target.found(link);
        }
    }

    private void locateAgain(NamedTarget target) {
        if (searches.locateAgain(target)) {
            return;
        }
        searches.end(target);
        target.notFound(() -> new NodeUnreachableException(
                "could not locate " + target.path() + ": its home node in the directory is not responding"));
        // Other nodes may rely on a spawn, and its caller can't be notified, so it is retried until a home responds.
        var spec = target.wanted();
        if (spec != null) {
            target.make(spec);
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
                        encoded.write(out.writeByte(EncodedSpec.isPinned(target.wanted()) ? SPEC_FOR_ASKER : SPEC));
                    }
                },
                () -> locateAgain(target));
    }

    /** Handles a home node's response. */
    public void located(PeerLink from, ByteBuf item) {
        var search = searches.answered(Primitives.readNumber(item), from.peer());
        if (search == null) {
            return;
        }
        switch (Primitives.readByte(item)) {
            case FOUND -> {
                var registration = Registration.read(item);
                registrations.hear(registration);
                settle(search.target(), directory.find(registration.name()).orElse(registration), null);
            }
            case REFUSED -> searches.lose(search.target(), FailureCodec.read(item)::toException);
            default -> locateAgain(search.target());
        }
    }

    /** Wakes the named actor or one of its descendants for a reminder, if its state is on this node. */
    public void wake(String name, List<String> below) {
        directory.find(name).filter(each -> !each.isGone()).ifPresent(known -> {
            var wanted = new Wanted(known.encoded(), null, self);
            if (lookUp(name, known.encoded().type(), wanted) instanceof Found found
                    && found.registration().host().equals(self)) {
                var cell = cells.hosted(name);
                if (cell != null) {
                    cell.remind(below);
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
        long number = Primitives.readNumber(item);
        var name = Primitives.readText(item, ActorAddress.MAX_NAME_BYTES);
        var type = Primitives.readText(item, EncodedSpec.MAX_TYPE_BYTES);
        int flag = Primitives.readByte(item);
        var wanted = flag == NO_SPEC
                ? null
                : new Wanted(EncodedSpec.read(item), null, flag == SPEC_FOR_ASKER ? from.peer() : self);
        lookUp(
                name,
                type,
                wanted,
                known -> from.say(out -> {
                    Primitives.writeNumber(out.writeByte(ItemKind.LOCATED), number);
                    switch (known) {
                        case Found found -> found.registration().write(out.writeByte(FOUND));
                        case Refused refused ->
                            FailureCodec.write(
                                    out.writeByte(REFUSED), refused.why().get());
                        // The two nodes disagree about the membership.
                        case AskHome home -> out.writeByte(NOT_HOME);
                        case Later later -> out.writeByte(NOT_HOME);
                    }
                }));
    }

    /** The result of a local lookup: either an answer or the next step. */
    private sealed interface Known {}

    private record Found(Registration registration) implements Known {}

    private record Refused(Supplier<AskException> why) implements Known {}

    private record AskHome(Peer home) implements Known {}

    /** The answer is not known yet, so the lookup must be retried. */
    private record Later() implements Known {}

    /**
     * A request to create the actor if it doesn't exist.
     *
     * @param encoded the serialized spec
     * @param spec the original spec, if the request is local
     * @param host where to create the actor, if the decision is this node's
     */
    private record Wanted(EncodedSpec encoded, @Nullable ActorSpec<?> spec, Peer host) {}

    /** Resolves a name, asynchronously if the journal or other nodes must be checked first. */
    private void lookUp(String name, String type, @Nullable Wanted wanted, Consumer<Known> then) {
        var other = wanted == null ? null : boundToOtherClass(name, type);
        var host = other == null ? null : hostOf(other);
        if (host != null && !host.equals(self)) {
            then.accept(new AskHome(host)); // only the host knows whether that actor is deleted
        } else if (other != null
                && host != null
                && wanted != null
                && wanted.host().equals(self)) {
            registrations.replaceIfDeleted(
                    other, wanted.encoded(), wanted.spec(), () -> then.accept(lookUp(name, type, wanted)));
        } else if (wanted == null || !beginsHere(name)) {
            then.accept(lookUp(name, type, wanted));
        } else {
            scopes.check(
                    ActorPaths.pathOf(name),
                    wanted.encoded(),
                    refusal -> then.accept(refusal == null ? lookUp(name, type, wanted) : new Refused(refusal)));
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
    private boolean beginsHere(String name) {
        var registered = directory.find(name).orElse(null);
        return (registered == null || registered.isGone()) && briefings.isInformed() && self.equals(view.homeOf(name));
    }

    private Known lookUp(String name, String type, @Nullable Wanted wanted) {
        var registered = directory.find(name).orElse(null);
        if (registered != null && registered.state() != Registration.State.GONE) {
            if (!registered.encoded().type().equals(type)) {
                return new Refused(() -> new UnknownTypeException("the name '" + name + "' belongs to a "
                        + registered.encoded().type() + ", not a " + type + ": choose another name"));
            }
            var host = hostOf(registered);
            if (host != null && (registered.state() == Registration.State.ACTIVE || wanted != null)) {
                return new Found(activeAt(registered, host, wanted));
            }
            if (host == null && registered.encoded().bound()) {
                return new Refused(() ->
                        new OwnerUnavailableException(ActorPaths.pathOf(name) + " has its state in the journal of "
                                + registered.host().address()
                                + ", which is unavailable; the actor resumes when that node is back."
                                + " Retry then, or give the actor replicas"));
            }
        }
        return atHome(name, registered, wanted);
    }

    /** Returns the live process that hosts the actor, which for a bound actor may be a restart of its node, or null. */
    private @Nullable Peer hostOf(Registration registration) {
        var host = registration.host();
        if (view.isLive(host)) {
            return host;
        }
        return registration.encoded().bound() ? view.liveAt(host.address()) : null;
    }

    private Registration activeAt(Registration registered, Peer host, @Nullable Wanted wanted) {
        boolean isThere = registered.state() == Registration.State.ACTIVE
                && registered.host().equals(host);
        // The registration may be from an earlier run that used different arguments.
        var encoded =
                wanted == null ? registered.encoded() : registered.encoded().replacedBy(wanted.encoded());
        boolean isToBeginHere = host.equals(self) && !cells.has(registered.name());
        if (isThere && !(isToBeginHere && !encoded.equals(registered.encoded()))) {
            return registered;
        }
        var next = registered.with(encoded).next(host, Registration.State.ACTIVE);
        registrations.decide(next);
        return next;
    }

    /** Only the home node may create an actor or report that it doesn't exist. */
    private Known atHome(String name, @Nullable Registration registered, @Nullable Wanted wanted) {
        var home = view.homeOf(name);
        if (home == null || registrations.isDoubtful(name)) {
            return new Later();
        }
        if (!home.equals(self)) {
            return new AskHome(home);
        }
        return briefings.isInformed() ? make(name, registered, wanted) : new Later();
    }

    private Known make(String name, @Nullable Registration registered, @Nullable Wanted wanted) {
        var made = wanted == null && registered != null && registered.state() == Registration.State.ACTIVE
                ? new Wanted(registered.encoded(), null, self)
                : wanted;
        if (made == null) {
            return new Refused(() -> new ActorStoppedException(
                    "there is no actor " + ActorPaths.pathOf(name) + ": it has stopped or was never spawned", null));
        }
        long version = (registered == null ? directory.latest() : registered.version()) + 1;
        var registration = new Registration(name, made.encoded(), made.host(), version, Registration.State.ACTIVE);
        registrations.decide(registration);
        try {
            if (made.host().equals(self)) {
                cells.spawn(registration, made.spec());
            }
        } catch (UnknownTypeException e) {
            // Withdraw the registration, so that no other caller is directed here.
            registrations.decide(registration.next(self, Registration.State.GONE));
            return new Refused(() -> e);
        }
        return new Found(registration);
    }
}
