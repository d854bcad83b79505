package dev.casty.cluster.routing;

import dev.casty.runtime.actor.host.HostedActor;

/** Counts the barriers of one {@link Route} that have not been reached. Guarded by the route's lock. */
final class OutstandingBarriers {
    private int local;
    private int remote;
    /** The number of remote barriers that were sent since the actor last arrived on this node. */
    private int remoteSinceArrival;

    private int arrivals;
    /** These barriers hold up only local senders, and are not included in the other counts. */
    private int behindShardRoute;

    /** Counts a barrier to a local cell or another node, and returns the action to run when it is reached. */
    Runnable add(Object location) {
        if (location instanceof HostedActor) {
            local++;
            return () -> local--;
        }
        remote++;
        remoteSinceArrival++;
        int arrival = arrivals;
        return () -> {
            remote--;
            if (arrival == arrivals) {
                remoteSinceArrival--;
            }
        };
    }

    /** Like {@link #add}, for a barrier behind the messages that were sent on the shard's route. */
    Runnable addBehindShardRoute() {
        behindShardRoute++;
        return () -> behindShardRoute--;
    }

    boolean hasBehindShardRoute() {
        return behindShardRoute > 0;
    }

    /** Records that a sharded actor was found on this node. */
    void onArrival() {
        arrivals++;
        remoteSinceArrival = 0;
    }

    boolean isEmpty() {
        return local == 0 && remote == 0;
    }

    boolean hasLocal() {
        return local > 0;
    }

    boolean hasRemote() {
        return remote > 0;
    }

    /** Returns whether there are barriers, and all went to nodes that owned the actor before it arrived here. */
    boolean areAllToPreviousOwners() {
        return remote > 0 && remoteSinceArrival == 0 && local == 0;
    }
}
