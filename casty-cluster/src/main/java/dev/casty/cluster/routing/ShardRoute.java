package dev.casty.cluster.routing;

import dev.casty.cluster.Consistency;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.shard.Shard;
import dev.casty.runtime.actor.host.Barrier;
import dev.casty.spi.ActorType;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * This node's route to the keyed durable actors of one shard. It learns the shard's owner from the lookups of single
 * actors, and is open while that owner is the only node that may still have messages from here.
 *
 * <p>When the owner changes, the route sends one barrier to the former owner, which answers when the shard's actors
 * have handled everything that it has received or forwarded. No message waits for that barrier, because one slow actor
 * would hold up the whole shard. Until it is reached, each actor that is sent a message gets a {@link Route} of its
 * own, which waits only for that actor's earlier messages.
 *
 * <p>Any thread may read the route, and only the loop changes it.
 */
final class ShardRoute {
    private final TargetContext context;
    private final Shard shard;
    private final TargetCache targets;
    private volatile State state = new State(null, Set.of(), List.of());

    /**
     * The nodes that may have messages from this node.
     *
     * @param owner the last known owner, or null if that is this node or a node without shard routes
     * @param types the classes that the owner has activated from their names since it was last in doubt
     * @param former a former owner for each barrier that has not been reached
     */
    private record State(@Nullable PeerLink owner, Set<ActorType<?, ?>> types, List<PeerLink> former) {}

    ShardRoute(TargetContext context, Shard shard, TargetCache targets) {
        this.context = context;
        this.shard = shard;
        this.targets = targets;
    }

    /** Returns the targets of the shard's actors that have a route of their own. */
    TargetCache targets() {
        return targets;
    }

    /** Returns whether the nodes agree on the shard's owner, without which the route is never used. */
    boolean hasSingleOwner() {
        return shard.consistency() != Consistency.ONE;
    }

    /** Returns the node to which messages for this class can be sent directly, or null. */
    @Nullable
    PeerLink ownerFor(ActorType<?, ?> type) {
        var current = state;
        return current.former().isEmpty() && current.types().contains(type) ? current.owner() : null;
    }

    /** Returns the last known owner, even if the route is closed. */
    @Nullable
    PeerLink owner() {
        return state.owner();
    }

    /** Returns the nodes that may still have messages that were sent on this route. */
    List<PeerLink> usedPeers() {
        var current = state;
        return current.owner() == null ? current.former() : with(current.former(), current.owner());
    }

    // ---- on the loop

    /** Records an owner that activates the actors of this class from their names. */
    void onOwnerFound(PeerLink owner, ActorType<?, ?> type) {
        onActorFound(owner);
        var current = state;
        if (owner.isReachable() && !current.types().contains(type)) {
            var types = new HashSet<>(current.types());
            types.add(type);
            state = new State(owner, Set.copyOf(types), current.former());
        }
    }

    /** Gives up the last known owner, unless an actor of the shard has just been found there. */
    void onActorFound(Object location) {
        var owner = state.owner();
        if (owner != null && owner != location) {
            invalidate(owner);
        }
    }

    /** Closes the route until the next lookup, because the node may no longer own the shard. */
    void doubt(Peer peer) {
        var current = state;
        if (current.owner() != null && current.owner().peer().equals(peer)) {
            state = new State(current.owner(), Set.of(), current.former());
        }
    }

    /** Discards the routes of the shard and of its actors that lead to a node. */
    void invalidate(PeerLink link) {
        var current = state;
        if (current.owner() == link) {
            state = new State(null, Set.of(), with(current.former(), link));
        }
        // Before the barrier is sent: a sender that finds its route unchanged relies on a barrier behind its message.
        targets.forEach(each -> each.invalidate(link));
        if (current.owner() == link) {
            var barrier = new Barrier(() -> onDrained(link));
            if (!context.barriers().send(link, shard, barrier)) {
                barrier.reach();
            }
        }
    }

    private void onDrained(PeerLink link) {
        var current = state;
        var former = new ArrayList<>(current.former());
        former.remove(link);
        state = new State(current.owner(), current.types(), List.copyOf(former));
    }

    private static List<PeerLink> with(List<PeerLink> links, PeerLink link) {
        var all = new ArrayList<>(links);
        all.add(link);
        return all;
    }
}
