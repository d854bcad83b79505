package dev.casty.cluster.routing;

import dev.casty.cluster.link.ActorAddress;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.messaging.Addressing;
import dev.casty.runtime.actor.host.PendingAsk;
import dev.casty.runtime.actor.host.Watcher;
import dev.casty.runtime.durable.effects.stream.EventRequest;
import dev.casty.spi.ActorType;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The proxy behind a ref to a keyed durable actor: a name and the {@link ShardRoute} of its shard. While that route is
 * open, the sender's thread passes each message straight to the shard's owner, and this node keeps nothing per actor.
 *
 * <p>Otherwise messages take the actor's own {@link Route}, through its {@link NamedTarget}: if the actor is on this
 * node, if the owner is unknown or has just changed, or if the owner can't activate the actor from its name. They return
 * to the shard's route once both lead to the same node.
 */
final class KeyedTarget extends ClusteredTarget {
    private final ShardRoute shard;
    /** The target with the actor's own route, once this proxy has seen one. */
    private volatile @Nullable NamedTarget named;

    KeyedTarget(
            TargetContext context, String name, ActorType<?, ?> type, ShardRoute shard, @Nullable NamedTarget named) {
        super(context, name, type);
        this.named = named;
        this.shard = shard;
    }

    @Override
    public void deliver(Object element) {
        var owner = ownerFor(element);
        if (owner == null || !send(owner, element)) {
            named().deliver(element);
        } else if (!isRoutedTo(owner)) {
            // The route has changed during the send, so its barriers may have been sent before this message.
            named().route().sentByShard(owner);
        }
    }

    /** Returns the node to which an element can be sent directly, or null if it must take the actor's own route. */
    private @Nullable PeerLink ownerFor(Object element) {
        var owner = shard.ownerFor(type());
        // Any node accepts a request to wait for events, so a former owner would not correct the route.
        if (owner == null || (element instanceof PendingAsk ask && ask.message() instanceof EventRequest)) {
            return null;
        }
        var own = existing();
        return own == null || own.yieldTo(owner) ? owner : null;
    }

    private boolean send(PeerLink owner, Object element) {
        // An ask that times out during backpressure need not be sent.
        return !owner.backpressure().await(address(), this, element) || sendMessage(owner, Addressing.BY_KEY, element);
    }

    private boolean isRoutedTo(PeerLink owner) {
        var route = route();
        return shard.ownerFor(type()) == owner && (route == null || route.isBypassed());
    }

    private @Nullable NamedTarget existing() {
        var known = named;
        return known != null || shard.targets().existing(name()) == null ? known : named();
    }

    private NamedTarget named() {
        var known = named;
        if (known == null) {
            known = shard.targets().target(name(), type(), shard);
            named = known;
        }
        return known;
    }

    @Override
    @Nullable
    Route route() {
        var own = existing();
        return own == null ? null : own.route();
    }

    @Override
    void ifRemote(BiConsumer<PeerLink, ActorAddress> remote) {
        var own = existing();
        var owner = shard.owner();
        if (own != null && own.route().location() != null) {
            own.ifRemote(remote);
        } else if (owner != null) {
            remote.accept(owner, address());
        }
    }

    @Override
    public boolean isKeyed() {
        return true;
    }

    // A former owner doesn't forward these commands, so they need the lookup of the actor's own route.

    @Override
    public void addWatcher(Watcher watcher) {
        named().addWatcher(watcher);
    }

    @Override
    public void removeWatcher(Watcher watcher) {
        named().removeWatcher(watcher);
    }

    @Override
    public void stop() {
        named().stop();
    }
}
