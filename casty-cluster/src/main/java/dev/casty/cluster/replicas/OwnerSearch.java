package dev.casty.cluster.replicas;

import dev.casty.ActorSpec;
import dev.casty.cluster.QuorumUnavailableException;
import dev.casty.cluster.link.ItemKind;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.link.PeerLinks;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.messaging.Limits;
import dev.casty.cluster.replicas.ActivationRequest.Outcome;
import dev.casty.cluster.replication.MessageCodec;
import dev.casty.cluster.replication.ReplicaName;
import dev.casty.cluster.replication.Shard;
import dev.casty.cluster.routing.ActorSearch;
import dev.casty.cluster.routing.EncodedSpec;
import dev.casty.cluster.routing.NamedTarget;
import dev.casty.cluster.routing.SearchTable;
import dev.casty.cluster.routing.TargetContext;
import dev.casty.cluster.transport.Loop;
import dev.casty.cluster.wire.FailureCodec;
import dev.casty.cluster.wire.Primitives;
import dev.casty.spi.Addresses;
import io.netty.buffer.ByteBuf;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Locates a replicated actor by asking the owner of its shard to activate it. The owner, which may be this node, either
 * confirms or redirects to another node. The directory does the same for actors
 * without replicas. Confined to the event loop unless stated otherwise.
 */
public final class OwnerSearch implements ActorSearch {
    /** The delay before a singleton that could not be located is tried again. */
    private static final long AGAIN_NANOS = 50_000_000;

    private static final int MAX_WHY_BYTES = 8192;

    private static final int NO_SPEC = 0;
    private static final int SPEC = 1;

    private static final int RUNS = 1;
    private static final int REFUSED = 2;
    private static final int NOT_NOW = 3;
    private static final int ELSEWHERE = 4;

    private final Peer self;
    private final long store;
    private final Loop loop;
    private final PeerLinks links;
    private final StoreLocations stores;
    private final OwnerHints hints;
    private final Function<ReplicaName, Replicas> replicas;
    private final SearchTable<Long> searches;

    @SuppressWarnings("this-escape") // no lookup starts before the node does
    OwnerSearch(
            long store,
            TargetContext context,
            StoreLocations stores,
            OwnerHints hints,
            Function<ReplicaName, Replicas> replicas,
            Addresses addresses,
            Limits limits) {
        self = context.self();
        this.store = store;
        loop = context.loop();
        links = context.links();
        this.stores = stores;
        this.hints = hints;
        this.replicas = replicas;
        searches = new SearchTable<>(loop, addresses, limits, context.handoverNanos(), this::locate);
    }

    /** Returns whether any lookup is in progress. Thread-safe. */
    public boolean isSearching() {
        return !searches.isEmpty();
    }

    @Override
    public void locate(NamedTarget target) {
        searches.locate(target);
    }

    private void locate(NamedTarget target, @Nullable ActorSpec<?> spec, @Nullable EncodedSpec encoded) {
        Long hint = hints.of(shardOf(target));
        if (hint != null && hint != store && stores.liveWith(hint) != null) {
            ask(target, encoded, hint);
        } else {
            activate(new ActivationRequest(target.name(), target.type().stableName(), encoded, spec), outcome -> {
                switch (outcome) {
                    case Outcome.Runs(var cell) -> {
                        searches.end(target);
                        target.found(cell);
                    }
                    case Outcome.Refused(var why) -> searches.lose(target, why);
                    case Outcome.NotNow(var why) -> locateAgain(target, why);
                    case Outcome.Elsewhere(long other) -> ask(target, encoded, other);
                }
            });
        }
    }

    private static Shard shardOf(NamedTarget target) {
        return ReplicaName.parse(target.name()).shard();
    }

    private void locateAgain(NamedTarget target, String why) {
        if (!searches.locateAgain(target)) {
            searches.end(target);
            target.notFound(() -> new QuorumUnavailableException(
                    target.path() + " was not asked: no node that may answer for it could be found, because " + why));
            goOnIfSingleton(target);
        }
    }

    /** A singleton must start even if no caller is waiting for it. */
    private void goOnIfSingleton(NamedTarget target) {
        var spec = target.wanted();
        if (spec != null && ReplicaName.parse(target.name()).isSingleton()) {
            loop.schedule(AGAIN_NANOS, () -> target.make(spec));
        }
    }

    private void ask(NamedTarget target, @Nullable EncodedSpec encoded, long owner) {
        var shard = shardOf(target);
        var peer = stores.liveWith(owner);
        if (peer == null || peer.equals(self)) {
            hints.forget(shard);
            locateAgain(target, "its owner can't be reached");
            return;
        }
        searches.ask(
                target,
                owner,
                links.to(peer),
                ItemKind.ACTIVATE,
                out -> {
                    if (encoded == null) {
                        out.writeByte(NO_SPEC);
                    } else {
                        encoded.write(out.writeByte(SPEC));
                    }
                },
                () -> {
                    hints.forget(shard);
                    locateAgain(target, "its owner did not respond");
                });
    }

    /** Handles an owner's response to an activation request. */
    public void activated(PeerLink from, ByteBuf item) {
        var search = searches.answered(Primitives.readNumber(item), stores.of(from.peer()));
        if (search == null) {
            return;
        }
        var target = search.target();
        var shard = shardOf(target);
        switch (Primitives.readByte(item)) {
            case RUNS -> {
                hints.remember(shard, search.asked());
                searches.end(target);
                target.found(from);
            }
            case REFUSED -> searches.lose(target, FailureCodec.read(item)::toException);
            case ELSEWHERE -> {
                long owner = Primitives.readLong(item);
                if (owner == store) {
                    hints.forget(shard);
                } else {
                    hints.remember(shard, owner);
                }
                locateAgain(target, "two nodes disagree about its owner");
            }
            default -> {
                hints.forget(shard);
                locateAgain(target, Primitives.readText(item, MAX_WHY_BYTES));
            }
        }
    }

    /** Handles another node's activation request. */
    public void activate(PeerLink from, ByteBuf item) {
        long number = Primitives.readNumber(item);
        var key = Primitives.readText(item, MessageCodec.MAX_KEY_BYTES);
        var type = Primitives.readText(item, EncodedSpec.MAX_TYPE_BYTES);
        var encoded = Primitives.readByte(item) == NO_SPEC ? null : EncodedSpec.read(item);
        activate(
                new ActivationRequest(key, type, encoded, null),
                outcome -> from.say(out -> {
                    Primitives.writeNumber(out.writeByte(ItemKind.ACTIVATED), number);
                    switch (outcome) {
                        case Outcome.Runs runs -> out.writeByte(RUNS);
                        case Outcome.Refused(var why) -> FailureCodec.write(out.writeByte(REFUSED), why.get());
                        case Outcome.NotNow(var why) -> Primitives.writeText(out.writeByte(NOT_NOW), why);
                        case Outcome.Elsewhere(long owner) ->
                            out.writeByte(ELSEWHERE).writeLong(owner);
                    }
                }));
    }

    private void activate(ActivationRequest request, Consumer<Outcome> asker) {
        var name = ReplicaName.parse(request.key());
        replicas.apply(name).activate(name, request, asker);
    }

    /** Handles a peer's announcement that it has handed over all its shards. */
    void leaving(Peer peer) {
        hints.forgetAllOf(stores.of(peer));
    }

    /** Restarts the lookups that were waiting for a peer that has been declared dead. */
    public void failed(Peer peer) {
        long other = stores.of(peer);
        hints.forgetAllOf(other);
        searches.failed(other).forEach(each -> locateAgain(each.target(), "its owner was declared dead"));
    }
}
