package dev.casty.cluster.hosting;

import dev.casty.ActorSpec;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.QuorumUnavailableException;
import dev.casty.cluster.hosting.ActivationRequest.Outcome;
import dev.casty.cluster.link.ItemKind;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.routing.ActorLocator;
import dev.casty.cluster.routing.ActorLookups;
import dev.casty.cluster.routing.EncodedSpec;
import dev.casty.cluster.routing.NamedTarget;
import dev.casty.cluster.routing.TargetContext;
import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.cluster.storage.PeerStorages;
import dev.casty.cluster.wire.FailureCodec;
import dev.casty.cluster.wire.Primitives;
import dev.casty.runtime.actor.host.HostedActor;
import io.netty.buffer.ByteBuf;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Locates a sharded actor by asking the owner of its shard to activate it. The owner, which may be this node, either
 * confirms or redirects to another node. The directory does the same for actors
 * without a shard. Confined to the event loop unless stated otherwise.
 */
public final class ShardedActorLocator implements ActorLocator {
    /** The delay before a singleton that could not be located is tried again. */
    private static final long SINGLETON_RETRY_NANOS = 50_000_000;

    private static final int MAX_REASON_BYTES = 8192;

    private static final int NO_SPEC = 0;
    private static final int SPEC = 1;
    private static final int IMPLICIT_SPEC = 2;

    private static final int RUNNING = 1;
    private static final int REFUSED = 2;
    private static final int RETRY_LATER = 3;
    private static final int REDIRECT = 4;

    private final TargetContext context;
    private final long storageId;
    private final PeerStorages storages;
    private final OwnerHints hints;
    private final RouteHolders holders;
    private final Function<ShardedName, HostingStrategy> strategies;
    private final ActorLookups<Long> searches;
    private final ActivationGate gate;

    @SuppressWarnings("this-escape") // no lookup starts before the node does
    public ShardedActorLocator(
            long storageId,
            TargetContext context,
            PeerStorages storages,
            OwnerHints hints,
            RouteHolders holders,
            Function<ShardedName, HostingStrategy> strategies) {
        this.context = context;
        this.storageId = storageId;
        this.storages = storages;
        this.hints = hints;
        this.holders = holders;
        this.strategies = strategies;
        searches = new ActorLookups<>(context, context.handoverNanos(), this::locate);
        gate = new ActivationGate(context.loop(), searches::end);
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
        Long hint = hints.get(shardOf(target));
        if (hint != null && hint != storageId && storages.livePeer(hint) != null) {
            requestActivation(target, encoded, hint);
        } else {
            var request =
                    new ActivationRequest(target.name(), target.type().stableName(), encoded, spec, isImplicit(target));
            Consumer<Outcome> callback = outcome -> activated(target, encoded, outcome);
            if (request.isImplicit()) {
                gate.submit(target, whenDone -> activate(request, whenDone), callback);
            } else {
                activate(request, callback);
            }
        }
    }

    private void activated(NamedTarget target, @Nullable EncodedSpec encoded, Outcome outcome) {
        switch (outcome) {
            case Outcome.Running(var cell) -> {
                searches.end(target);
                target.found(cell);
            }
            case Outcome.Refused(var reason) -> searches.fail(target, reason);
            case Outcome.RetryLater(var reason) -> retry(target, reason);
            case Outcome.Redirect(long other) -> requestActivation(target, encoded, other);
        }
    }

    private static boolean isImplicit(NamedTarget target) {
        return target.isKeyed() && !target.isSpawnPending();
    }

    private static Shard shardOf(NamedTarget target) {
        return ShardedName.parse(target.name()).shard();
    }

    private void retry(NamedTarget target, String reason) {
        if (!searches.retry(target)) {
            searches.end(target);
            target.notFound(() -> new QuorumUnavailableException(target.path()
                    + " is unavailable: no node that may answer for it could be found, because " + reason));
            retryIfSingleton(target);
        }
    }

    /** A singleton must start even if no caller is waiting for it. */
    private void retryIfSingleton(NamedTarget target) {
        var spec = target.pendingSpec();
        if (spec != null && ShardedName.parse(target.name()).isSingleton()) {
            context.loop().schedule(SINGLETON_RETRY_NANOS, () -> target.requestSpawn(spec));
        }
    }

    private void requestActivation(NamedTarget target, @Nullable EncodedSpec encoded, long owner) {
        var shard = shardOf(target);
        var peer = storages.livePeer(owner);
        if (peer == null || peer.equals(context.self())) {
            hints.remove(shard);
            retry(target, "its owner can't be reached");
            return;
        }
        searches.ask(
                target,
                owner,
                context.links().to(peer),
                ItemKind.ACTIVATE,
                out -> {
                    if (encoded == null) {
                        out.writeByte(NO_SPEC);
                    } else {
                        encoded.write(out.writeByte(isImplicit(target) ? IMPLICIT_SPEC : SPEC));
                    }
                },
                () -> {
                    hints.remove(shard);
                    retry(target, "its owner did not respond");
                });
    }

    /** Handles an owner's response to an activation request. */
    public void onActivationResponse(PeerLink from, ByteBuf item) {
        var search = searches.answered(Primitives.readVarint(item), storages.storageIdOf(from.peer()));
        if (search == null) {
            return;
        }
        var target = search.target();
        var shard = shardOf(target);
        switch (Primitives.readByte(item)) {
            case RUNNING -> {
                hints.put(shard, search.asked());
                searches.end(target);
                if (Primitives.readByte(item) != 0) {
                    target.foundByKey(from);
                } else {
                    target.found(from);
                }
            }
            case REFUSED -> searches.fail(target, FailureCodec.read(item)::toException);
            case REDIRECT -> {
                long owner = Primitives.readLong(item);
                if (owner == storageId) {
                    hints.remove(shard);
                } else {
                    hints.put(shard, owner);
                }
                retry(target, "two nodes disagree about its owner");
            }
            default -> {
                hints.remove(shard);
                retry(target, Primitives.readString(item, MAX_REASON_BYTES));
            }
        }
    }

    /** Handles another node's activation request. */
    public void activate(PeerLink from, ByteBuf item) {
        long requestId = Primitives.readVarint(item);
        var key = Primitives.readString(item, ShardedName.MAX_KEY_BYTES);
        var type = Primitives.readString(item, EncodedSpec.MAX_TYPE_BYTES);
        int specKind = Primitives.readByte(item);
        var encoded = specKind == NO_SPEC ? null : EncodedSpec.read(item);
        activate(new ActivationRequest(key, type, encoded, null, specKind == IMPLICIT_SPEC), outcome -> {
            if (outcome instanceof Outcome.Running(var cell)) {
                holders.onLocated(key, cell.isKeyed(), from.peer(), specKind == SPEC);
            }
            respond(from, requestId, outcome);
        });
    }

    private void respond(PeerLink to, long requestId, Outcome outcome) {
        to.send(out -> {
            Primitives.writeVarint(out.writeByte(ItemKind.ACTIVATED), requestId);
            switch (outcome) {
                case Outcome.Running(var cell) -> out.writeByte(RUNNING).writeBoolean(acceptsByKey(cell));
                case Outcome.Refused(var reason) -> FailureCodec.write(out.writeByte(REFUSED), reason.get());
                case Outcome.RetryLater(var reason) -> Primitives.writeString(out.writeByte(RETRY_LATER), reason);
                case Outcome.Redirect(long owner) -> out.writeByte(REDIRECT).writeLong(owner);
            }
        });
    }

    /** Returns whether other nodes may send to the actors of this one's class and shard without locating them. */
    private boolean acceptsByKey(HostedActor cell) {
        return cell.isKeyed() && !context.budget().isTight();
    }

    /** Activates an actor unless another node owns it. A keyed actor without state is created from {@code spec}, if there is one. */
    public void activateHere(String key, @Nullable ActorSpec<?> spec, Consumer<Outcome> callback) {
        var encoded = spec == null
                ? null
                : EncodedSpec.of(spec.scope(ClusterScope.cluster()), context.addresses(), Integer.MAX_VALUE);
        activate(new ActivationRequest(key, null, encoded, null, encoded != null), callback);
    }

    private void activate(ActivationRequest request, Consumer<Outcome> callback) {
        var name = ShardedName.parse(request.key());
        strategies.apply(name).activate(name, request, callback);
    }

    /** Handles a peer's announcement that it has handed over all its shards. */
    public void onPeerLeaving(Peer peer) {
        hints.removeOwner(storages.storageIdOf(peer));
    }

    /** Restarts the lookups that were waiting for a peer that has been declared dead. */
    public void failed(Peer peer) {
        long other = storages.storageIdOf(peer);
        hints.removeOwner(other);
        holders.onPeerDown(peer);
        searches.failed(other).forEach(each -> retry(each.target(), "its owner was declared dead"));
    }
}
