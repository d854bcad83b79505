package dev.casty.cluster.messaging;

import dev.casty.cluster.link.ActorAddress;
import dev.casty.cluster.replication.ReplicaName;
import dev.casty.runtime.host.HostedActor;
import dev.casty.runtime.host.HostedPath;
import dev.casty.runtime.host.Watchable;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Resolves the address in an incoming item to an actor on this node. Confined to the event loop. */
public final class LocalActors {
    private final ExportTable exports;
    private final HostedActors registered;
    private final HostedActors replicated;
    private final Function<HostedActor, @Nullable Forwarder> olderMail;

    /**
     * Creates a lookup over all kinds of local actors.
     *
     * @param registered the unreplicated clustered actors
     * @param replicated the replicated actors
     * @param olderMail returns the forwarder that holds older messages for an actor and must also take new ones, or
     *     null if they can be delivered directly
     */
    public LocalActors(
            ExportTable exports,
            HostedActors registered,
            HostedActors replicated,
            Function<HostedActor, @Nullable Forwarder> olderMail) {
        this.exports = exports;
        this.registered = registered;
        this.replicated = replicated;
        this.olderMail = olderMail;
    }

    HostedActors hosted(String name) {
        return ReplicaName.isKey(name) ? replicated : registered;
    }

    @Nullable
    Forwarder olderMail(HostedActor cell) {
        return olderMail.apply(cell);
    }

    /** Returns the actor at an address, or null if it is not running here. */
    public @Nullable HostedActor find(ActorAddress address) {
        return switch (address) {
            case ActorAddress.Exported(long number) ->
                switch (exports.actor(number)) {
                    case HostedActor cell -> cell;
                    case HostedPath kept -> kept.open();
                    case null, default -> null;
                };
            case ActorAddress.Named named -> hosted(named.name()).hosted(named.name());
        };
    }

    /** Returns the path at an address, if it was exported for a persisted ref. */
    @Nullable
    HostedPath kept(ActorAddress address) {
        return address instanceof ActorAddress.Exported(long number) && exports.actor(number) instanceof HostedPath kept
                ? kept
                : null;
    }

    /** Like {@link #find}, but falls back to the path if the actor is not running. */
    public @Nullable Watchable findWatched(ActorAddress address) {
        var cell = find(address);
        return cell == null ? kept(address) : cell;
    }

    public void stop(ActorAddress address) {
        var cell = find(address);
        var kept = kept(address);
        if (cell != null) {
            cell.requestStop();
        } else if (kept != null) {
            kept.requestStop();
        }
    }
}
