package dev.casty.cluster.messaging;

import dev.casty.cluster.link.ActorAddress;
import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.runtime.actor.host.HostedActor;
import dev.casty.runtime.actor.host.HostedPath;
import dev.casty.runtime.actor.host.Watchable;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the address in an incoming item to an actor on this node. Confined to the event loop.
 *
 * @param registered the unsharded clustered actors
 * @param sharded the sharded actors
 * @param backlogForwarder returns the forwarder that holds older messages for an actor and must also take new ones, or
 *     null if they can be delivered directly
 */
public record LocalActorLookup(
        ExportTable exports,
        HostedActors registered,
        HostedActors sharded,
        Function<HostedActor, @Nullable Forwarder> backlogForwarder) {
    HostedActors hosted(String name) {
        return ShardedName.isKey(name) ? sharded : registered;
    }

    /** See {@link HostedActors#withPendingMessages}. */
    List<String> withPendingMessages(Shard shard) {
        return sharded.withPendingMessages(shard);
    }

    @Nullable
    Forwarder backlogForwarder(HostedActor cell) {
        return backlogForwarder.apply(cell);
    }

    /** Returns the actor at an address, or null if it is not running here. */
    public @Nullable HostedActor find(ActorAddress address) {
        return switch (address) {
            case ActorAddress.Exported(long number) ->
                switch (exports.actor(number)) {
                    case HostedActor cell -> cell;
                    case HostedPath path -> path.resolve();
                    case null, default -> null;
                };
            case ActorAddress.Named named -> hosted(named.name()).hosted(named.name());
        };
    }

    /** Returns the path at an address, if it was exported for a persisted ref. */
    @Nullable
    HostedPath exportedPath(ActorAddress address) {
        return address instanceof ActorAddress.Exported(long number) && exports.actor(number) instanceof HostedPath path
                ? path
                : null;
    }

    /** Like {@link #find}, but falls back to the path if the actor is not running. */
    public @Nullable Watchable findWatched(ActorAddress address) {
        var cell = find(address);
        return cell == null ? exportedPath(address) : cell;
    }

    public void stop(ActorAddress address) {
        var cell = find(address);
        var path = exportedPath(address);
        if (cell != null) {
            cell.requestStop();
        } else if (path != null) {
            path.requestStop();
        }
    }
}
