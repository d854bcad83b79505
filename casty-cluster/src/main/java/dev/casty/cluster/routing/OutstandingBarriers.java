package dev.casty.cluster.routing;

import dev.casty.cluster.link.PeerLink;
import dev.casty.runtime.actor.host.Barrier;
import dev.casty.runtime.actor.host.HostedActor;
import java.util.ArrayList;
import java.util.List;

/** Counts the barriers of one {@link Route} that have not been reached. Guarded by the route's lock. */
final class OutstandingBarriers {
    private int local;
    private int remote;
    /** The number of remote barriers that were sent since the actor last arrived on this node. */
    private int remoteSinceArrival;

    private int arrivals;
    /** These barriers hold up only local senders, and are not included in the other counts. */
    private int behindShardRoute;

    /** The nodes that had messages forwarded to the current location, and have not sent a barrier after them. */
    private final List<PeerLink> origins = new ArrayList<>();
    /** The origins at the time of each remote barrier. Their messages may come back here, so later ones must wait. */
    private final List<PeerLink> held = new ArrayList<>();

    /** Records that a node's message or barrier was forwarded to a third node. */
    void onForwarded(PeerLink from, Object element) {
        origins.remove(from);
        // A node sends nothing after its barrier until that is reached, and then to the actor's new location.
        if (!(element instanceof Barrier)) {
            origins.add(from);
        }
    }

    /** Counts a barrier to a local cell or another node, and returns the action to run when it is reached. */
    Runnable add(Object location) {
        if (location instanceof HostedActor) {
            local++;
            return () -> local--;
        }
        remote++;
        remoteSinceArrival++;
        int arrival = arrivals;
        var ahead = List.copyOf(origins);
        origins.clear();
        held.addAll(ahead);
        return () -> {
            ahead.forEach(held::remove);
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

    boolean isUnused() {
        return isEmpty() && !hasBehindShardRoute() && origins.isEmpty();
    }

    /** Returns whether a node's messages must wait for a barrier to a previous owner. */
    boolean holds(PeerLink from) {
        return held.contains(from);
    }

    boolean holdsOtherNodes() {
        return local > 0 || !held.isEmpty();
    }

    boolean hasRemote() {
        return remote > 0;
    }

    /** Returns whether there are barriers, and all went to nodes that owned the actor before it arrived here. */
    boolean areAllToPreviousOwners() {
        return remote > 0 && remoteSinceArrival == 0 && local == 0;
    }
}
