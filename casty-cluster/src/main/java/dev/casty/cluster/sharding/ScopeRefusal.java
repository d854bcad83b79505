package dev.casty.cluster.sharding;

import dev.casty.cluster.UnknownTypeException;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.messaging.ActorPaths;
import dev.casty.cluster.routing.ClusteredActorFactory;
import dev.casty.cluster.shard.ShardedName;

/** Creates the error for an actor whose name has a state in another scope. */
record ScopeRefusal(ClusteredActorFactory factory) {

    /**
     * Returns the error.
     *
     * @param path the actor that was about to start
     * @param stored the path of the existing state on {@code host}
     */
    UnknownTypeException of(String path, String stored, Peer host) {
        return new UnknownTypeException("'" + ActorPaths.withoutScope(path) + "' has its state in another scope, as "
                + stored + " on " + host.address() + ", and would start with empty state as " + path + ". "
                + advice(path, stored));
    }

    /** One setting determines the scope of all keyed actors, so it is that setting that needs the fix. */
    private String advice(String path, String stored) {
        var name = ShardedName.isKey(stored) ? ShardedName.parse(stored) : null;
        return name != null && !name.isShared() && !name.isSingleton() && factory.keyedType(path) != null
                ? name.keyedScopeAdvice()
                : "Spawn it with its previous scope, or migrate it: read the old actor's state, have it call"
                        + " ctx.deleteState(), and send the state to the new actor";
    }
}
