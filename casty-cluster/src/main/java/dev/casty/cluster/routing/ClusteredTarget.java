package dev.casty.cluster.routing;

import dev.casty.ActorSystem;
import dev.casty.SystemEvent;
import dev.casty.cluster.link.ActorAddress;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.messaging.ActorPaths;
import dev.casty.cluster.messaging.Addressing;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.actor.host.DeferredEffect;
import dev.casty.runtime.actor.host.HostedActor;
import dev.casty.runtime.actor.host.PendingAsk;
import dev.casty.runtime.actor.host.WaitEdge;
import dev.casty.runtime.actor.host.Watchable;
import dev.casty.runtime.actor.telemetry.ObservedMessage;
import dev.casty.spi.ActorType;
import dev.casty.spi.OnceKey;
import dev.casty.spi.Target;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The local proxy behind a ref to a clustered actor. Proxies are equal if they have the same name, whichever way they
 * route their messages. Thread-safe.
 */
public abstract sealed class ClusteredTarget implements Target, ActorEndpoint, Watchable
        permits KeyedTarget, NamedTarget {
    final TargetContext context;
    private final String name;
    private final ActorType<?, ?> type;
    /** Created on first use, because an actor on this node needs none. Immutable, so a data race is harmless. */
    private ActorAddress.@Nullable Named address;

    ClusteredTarget(TargetContext context, String name, ActorType<?, ?> type) {
        this.context = context;
        this.name = name;
        this.type = type;
    }

    /** Returns the actor's cluster-wide name. */
    public final String name() {
        return name;
    }

    public final ActorType<?, ?> type() {
        return type;
    }

    final ActorAddress address() {
        var known = address;
        if (known == null) {
            known = new ActorAddress.Named(name);
            address = known;
        }
        return known;
    }

    /** Returns the actor's own route, or null if it has none on this node. */
    abstract @Nullable Route route();

    /** Passes the actor's location to the callback, if it is known to be on another node. */
    abstract void ifRemote(BiConsumer<PeerLink, ActorAddress> remote);

    /** Stops the actor on whichever node hosts it. */
    public abstract void stop();

    // ---- sending

    @Override
    public final void tell(Object message) {
        context.local().tell(this, message);
    }

    @Override
    public final @Nullable Object ask(Object message, @Nullable Duration timeout) {
        var route = route();
        // The retries of a once request must follow the name.
        return route != null
                        && route.destination() instanceof HostedActor cell
                        && !cell.isTerminating()
                        && !(message instanceof OnceKey.Request)
                ? cell.ask(message, timeout)
                : context.local().ask(this, message, timeout);
    }

    @Override
    public final <T extends @Nullable Object> CompletableFuture<T> askAsync(
            Object message, @Nullable Duration timeout) {
        return context.local().askAsync(this, message, timeout);
    }

    /** Sends a message or an ask to another node. Returns false if that node has been declared dead. */
    final boolean sendMessage(PeerLink link, Addressing addressing, Object element) {
        var table = context.tables().of(type);
        return element instanceof PendingAsk ask
                ? context.outbound().ask(link, addressing, address(), table, ask)
                : context.outbound().tell(link, addressing, address(), table, element);
    }

    @Override
    public final void deadLetter(Object message, String reason) {
        context.local().publish(new SystemEvent.DeadLetter(path(), ObservedMessage.unwrap(message), reason));
    }

    // ---- the actor's cell, if it was last found on this node

    private @Nullable HostedActor cell() {
        var route = route();
        return route == null ? null : route.cell();
    }

    @Override
    public final @Nullable WaitEdge currentWait() {
        var cell = cell();
        return cell == null ? null : cell.currentWait();
    }

    @Override
    public final void whenDurable(DeferredEffect effect) {
        var cell = cell();
        if (cell != null && !cell.hasPassivated()) {
            cell.whenDurable(effect);
        } else {
            effect.release();
        }
    }

    @Override
    public final boolean awaitBriefly(BooleanSupplier done) {
        var cell = cell();
        return cell != null ? cell.awaitBriefly(done) : done.getAsBoolean();
    }

    // ---- identity

    @Override
    public final Class<?> actorClass() {
        return type.actorClass();
    }

    @Override
    public final ActorType<?, ?> knownType() {
        return type;
    }

    @Override
    public final boolean isDurable() {
        return type.standsFor().durable();
    }

    @Override
    public final String path() {
        return ActorPaths.pathOf(name);
    }

    @Override
    public final ActorSystem system() {
        return context.system();
    }

    @Override
    public final boolean equals(@Nullable Object other) {
        return other instanceof ClusteredTarget that && context == that.context && name.equals(that.name);
    }

    @Override
    public final int hashCode() {
        return name.hashCode();
    }

    @Override
    public final String toString() {
        return path();
    }
}
