package dev.casty.cluster.directory;

import dev.casty.cluster.UnknownTypeException;
import dev.casty.cluster.link.PeerRequests;
import dev.casty.cluster.link.RequestKind;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.view.MembershipView;
import dev.casty.cluster.wire.FailureCodec;
import dev.casty.cluster.wire.Primitives;
import io.netty.buffer.ByteBuf;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Lets the home of a name have its actor created on another node, if the home itself lacks the actor's role.
 *
 * <p>The host registers the actor, and the home learns of it from the response. Were it the other way round, a sender
 * could reach the host first, which takes an unknown entry for that of an actor that has long stopped. Confined to the
 * event loop.
 */
final class RemoteCreations {
    private static final int CREATED = 1;
    private static final int REFUSED = 2;
    private static final int LATER = 3;

    private final Peer self;
    private final Directory directory;
    private final RegisteredCells cells;
    private final Registrar registrar;
    private final MembershipView view;
    private final PeerRequests requests;

    /** The names that this node, as their home, is having created. */
    private final Set<String> pending = new HashSet<>();

    @SuppressWarnings("this-escape") // no request arrives before the node has started
    RemoteCreations(
            Peer self,
            Directory directory,
            RegisteredCells cells,
            Registrar registrar,
            MembershipView view,
            PeerRequests requests) {
        this.self = self;
        this.directory = directory;
        this.cells = cells;
        this.registrar = registrar;
        this.view = view;
        this.requests = requests;
        requests.serve(
                RequestKind.CREATION,
                (from, request) -> CompletableFuture.completedFuture(answer(from, Registration.read(request))));
    }

    // ---- on the home

    boolean isPending(String name) {
        return pending.contains(name);
    }

    /** Asks the host of a proposed entry to create its actor. */
    void request(Registration proposed, Consumer<Resolution> done) {
        pending.add(proposed.name());
        var _ = requests.send(proposed.host(), RequestKind.CREATION, proposed::write, RemoteCreations::read)
                .whenComplete((response, failure) -> {
                    pending.remove(proposed.name());
                    if (response instanceof Resolution.Found(var created)) {
                        registrar.apply(created);
                        boolean isWanted = created.encoded()
                                .type()
                                .equals(proposed.encoded().type());
                        done.accept(isWanted ? response : new Resolution.Later());
                    } else {
                        done.accept(failure == null ? response : new Resolution.Later());
                    }
                });
    }

    private static Resolution read(ByteBuf in) {
        return switch (Primitives.readByte(in)) {
            case CREATED -> new Resolution.Found(Registration.read(in));
            case REFUSED -> new Resolution.Refused(FailureCodec.read(in)::toException);
            default -> new Resolution.Later();
        };
    }

    // ---- on the host

    /**
     * Once this node knows of a newer home, it has handed its entries over, and that home might create a second actor.
     */
    private Consumer<ByteBuf> answer(Peer from, Registration proposed) {
        if (!from.equals(view.homeOf(proposed.name())) || !proposed.host().equals(self) || cells.isClosed()) {
            return out -> out.writeByte(LATER);
        }
        var known = directory.find(proposed.name()).orElse(null);
        if (known != null && known.state() == Registration.State.ACTIVE && view.isLive(known.host())) {
            return out -> known.write(out.writeByte(CREATED));
        }
        long version = Math.max(proposed.version(), (known == null ? directory.latest() : known.version()) + 1);
        var own = new Registration(proposed.name(), proposed.encoded(), self, version, Registration.State.ACTIVE);
        try {
            registrar.create(own, null);
            return out -> own.write(out.writeByte(CREATED));
        } catch (UnknownTypeException e) {
            return cells.isClosed()
                    ? out -> out.writeByte(LATER)
                    : out -> FailureCodec.write(out.writeByte(REFUSED), e);
        }
    }
}
