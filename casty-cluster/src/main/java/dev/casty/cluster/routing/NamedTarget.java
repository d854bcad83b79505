package dev.casty.cluster.routing;

import dev.casty.ActorSpec;
import dev.casty.ActorStoppedException;
import dev.casty.AskException;
import dev.casty.MailboxFullException;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.OwnerUnavailableException;
import dev.casty.cluster.link.ActorAddress;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.messaging.ActorPaths;
import dev.casty.cluster.messaging.Addressing;
import dev.casty.cluster.messaging.Forwarder;
import dev.casty.cluster.messaging.PinnedActor;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.runtime.actor.failure.OutcomeCodec;
import dev.casty.runtime.actor.host.Barrier;
import dev.casty.runtime.actor.host.ForwardingAddress;
import dev.casty.runtime.actor.host.HostedActor;
import dev.casty.runtime.actor.host.PendingAsk;
import dev.casty.runtime.actor.host.Watchable;
import dev.casty.runtime.actor.host.Watcher;
import dev.casty.runtime.durable.effects.stream.EventRequest;
import dev.casty.spi.ActorType;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The proxy of a clustered actor that has a {@link Route} of its own. It looks up the actor's location on first use and
 * again after a move; in the meantime, messages wait in the route.
 */
public final class NamedTarget extends ClusteredTarget implements ForwardingAddress, Forwarder, PinnedActor {
    /** The interval at which a sender polls while the route's buffer is full. */
    private static final long CAPACITY_POLL_NANOS = 1_000_000;

    /** How long watches wait for the spawn that has replaced their cell. */
    private static final long REPLACEMENT_NANOS = 1_000_000_000;

    private final boolean keyed;
    private final Route route;

    private volatile @Nullable ActorSpec<?> spec;
    /** A spec whose spawn failed without notifying a caller. The first message retries it and gets the error. */
    private volatile @Nullable ActorSpec<?> unreportedSpec;

    /** Whether the search in progress carries a spec. Confined to the loop. */
    private boolean isSearchForSpawn;
    /** Whether that spec comes from a spawn, so that the owner will announce a deletion. Confined to the loop. */
    private boolean isSearchExplicit;
    /** Whether the actor's owner has seen a spawn from this node since the route was opened, and since the last stop. */
    private volatile boolean hasPassedSpawn;

    private volatile boolean spawnedHere;
    private volatile boolean pinned;

    /** Whether a ref has been decoded since the other nodes were last asked for a {@linkplain PendingSpawns spawn}. */
    volatile boolean mayBeSpawning;

    /** The last period in which {@link RecentTargets} retained this target. */
    volatile int retainedIn;

    private volatile @Nullable Replacement replacement;

    /** A local cell that makes way for a spawn, and the start of its successor. */
    private record Replacement(HostedActor cell, CompletableFuture<Boolean> started) {}

    NamedTarget(TargetContext context, String name, ActorType<?, ?> type, @Nullable ShardRoute shard) {
        super(context, name, type);
        keyed = ActorPaths.isKeyed(name, type);
        route = new Route(this, keyed && shard != null && shard.hasSingleOwner() ? shard : null);
    }

    @Override
    Route route() {
        return route;
    }

    public boolean isSharded() {
        return ShardedName.isKey(name());
    }

    // ---- sending: any thread

    @Override
    public void deliver(Object element) {
        var destination = route.destination();
        while (destination == null || !deliver(destination, element)) {
            switch (route.buffer(destination, element)) {
                case BUFFERED -> {
                    return;
                }
                case FULL -> awaitCapacity();
                case ROUTE_OPEN -> {}
            }
            destination = route.destination();
        }
        route.sent(destination);
    }

    /** Returns false if the destination is no longer usable. */
    private boolean deliver(Object destination, Object element) {
        if (destination instanceof PeerLink link) {
            // An ask that times out during backpressure need not be sent.
            return (!(element instanceof ActorCommand) && !link.backpressure().await(address(), this, element))
                    || send(link, element);
        }
        if (!(destination instanceof HostedActor cell) || cell.isTerminating()) {
            return false;
        }
        if (element instanceof ActorCommand command) {
            command.executeLocally(cell);
        } else {
            cell.deliver(element);
        }
        return true;
    }

    private void awaitCapacity() {
        if (context.loop().isCurrent() || Thread.currentThread().isInterrupted()) {
            throw new MailboxFullException(path() + " can't accept more messages: " + RouteBuffer.MAX_WAITING
                    + " are already waiting for its node to be located");
        }
        context.local().park(CAPACITY_POLL_NANOS);
    }

    /** Sends an element to the actor's node. Returns false if that node has been declared dead. */
    boolean send(PeerLink link, Object element) {
        if (element instanceof ActorCommand command) {
            return command.sendRemote(link, address());
        } else if (element instanceof Barrier barrier) {
            return context.barriers().send(link, address(), barrier);
        }
        context.recent().retain(this, element instanceof PendingAsk);
        return sendMessage(link, Addressing.LOCATED, element);
    }

    /** Like {@link HostedActor#deliverOrWait}, for any element of a route. */
    static boolean deliverOrWait(HostedActor cell, Object element, Runnable onCapacity) {
        switch (element) {
            case ActorCommand command -> command.executeLocally(cell);
            case Barrier barrier -> cell.enqueueBarrier(barrier);
            default -> {
                return cell.deliverOrWait(element, onCapacity);
            }
        }
        return true;
    }

    /** Returns whether local senders may use the shard's route, which leads to the given owner. */
    boolean yieldTo(PeerLink owner) {
        return route.isBypassed() || (route.destination() == owner && route.yieldTo(owner));
    }

    @Override
    public void forwardInbound(PeerLink from, Object element, int bytes) {
        if (!route.passOn(from, element, bytes)) {
            reject(
                    element,
                    () -> new MailboxFullException(
                            path() + " is starting or moving, and too many messages are waiting on "
                                    + context.self().address()));
        }
    }

    @Override
    public boolean waitIfBlocked(Runnable onUnblocked) {
        return route.waitIfBlocked(onUnblocked);
    }

    /** Forwards a message that the actor left unprocessed in its previous cell. */
    @Override
    public void forward(Object element) {
        route.takeBack(element);
    }

    @Override
    public void reactivate(boolean isStored) {
        if (outlivesNode()) {
            forward(new ActorCommand.Activate(this, isStored));
        }
    }

    @Override
    public void reactivateLater(boolean isStored) {
        context.reactivations().add(() -> reactivate(isStored));
    }

    /** Returns the exception for a message that can't be sent because this node is closed. */
    ActorStoppedException closedException() {
        return new ActorStoppedException(
                path() + " was not reached: " + context.self().address() + " is closed", null);
    }

    /** Returns the exception for a message from another node that has waited too long for a barrier. */
    OwnerUnavailableException movingException() {
        return new OwnerUnavailableException(path() + " is moving, and earlier messages have not reached it yet."
                + " The message was not processed, so it is safe to retry");
    }

    // ---- location lookup: on the loop unless noted otherwise

    /** Requests that the actor be created if it doesn't exist. The first spec wins. Thread-safe. */
    public void requestSpawn(ActorSpec<?> given) {
        spawnedHere = true;
        pinned = EncodedSpec.isPinned(given);
        if (route.shard() != null) {
            route.endBypass(); // Later messages must not overtake the spawn.
        }
        if (!hasPassedSpawn && given.durable() && route.location() != null) {
            // The actor may have stopped, be a tombstone, or run with its stored arguments.
            spec = spec == null ? given : spec;
            route.confirm();
        } else if (!(route.destination() instanceof PeerLink)) {
            spec = spec == null ? given : spec;
            if (!route.locate()) {
                spec = null;
            }
        }
    }

    /** Returns whether the actor has been spawned through this node. */
    boolean isSpawnedHere() {
        return spawnedHere;
    }

    @Override
    public boolean isPinned() {
        return pinned;
    }

    void locate() {
        context.locator().locate(this);
    }

    /** Returns the spec of a pending spawn, or null. */
    @Nullable
    public ActorSpec<?> pendingSpec() {
        var given = spec;
        var pending = given == null ? unreportedSpec : given;
        return pending == null && keyed && route.isWaiting(NamedTarget::startsKeyedActor) ? keyedSpec() : pending;
    }

    /** Returns whether the {@linkplain #pendingSpec pending spec} comes from a spawn, rather than from the key. */
    public boolean isSpawnPending() {
        return spec != null || unreportedSpec != null;
    }

    /** Returns whether a spawn from this node is on its way. */
    boolean isSpawning() {
        return spec != null && route.isLocating();
    }

    /** Returns the spec that a keyed actor's name implies. */
    ActorSpec<?> keyedSpec() {
        var key = Objects.requireNonNull(type().key(), "key");
        return key.spec(ActorPaths.withoutScope(path())).scope(ClusterScope.cluster());
    }

    /** Bookkeeping must not create an actor that has deleted its state. */
    private static boolean startsKeyedActor(Object element) {
        return switch (element) {
            case ActorCommand.Activate activation -> !activation.isStored();
            case ActorCommand command ->
                !(command instanceof ActorCommand.Stop
                        || command instanceof ActorCommand.Unwatch
                        || command instanceof RouteOrder.Delayed);
            case Barrier _ -> false;
            case PendingAsk ask
            when ask.message() instanceof EventRequest request ->
                request instanceof EventRequest.Read read && read.createsActor();
            case PendingAsk ask ->
                ask.delivery() == null
                        || (ask.delivery().number() != 0 && !ask.delivery().isToExisting());
            default -> true;
        };
    }

    @Override
    public boolean isKeyed() {
        return keyed;
    }

    /** Returns the spec for a search that starts now, or null if only an existing actor is wanted. */
    @Nullable
    ActorSpec<?> startSearch() {
        var given = pendingSpec();
        isSearchForSpawn = given != null;
        isSearchExplicit = isSearchForSpawn && isSpawnPending();
        return given;
    }

    /** Reports the actor's location: a local {@link HostedActor}, or a {@link PeerLink} to another node. */
    public void found(Object location) {
        if (!isSearchForSpawn && spec != null && type().durable()) {
            locate(); // The actor was spawned while the search was in progress.
            return;
        }
        hasPassedSpawn = isSearchExplicit;
        spec = null;
        unreportedSpec = null;
        notifyShard(location);
        route.found(location, true);
    }

    /** Like {@link #found}, for an owner that can activate all actors of this class in the shard from their names. */
    public void foundByKey(PeerLink owner) {
        var shard = route.shard();
        if (shard != null) {
            shard.onOwnerFound(owner, type());
        }
        found(owner);
    }

    private void notifyShard(Object location) {
        var shard = route.shard();
        if (shard != null) {
            shard.onActorFound(location);
        }
    }

    /** Reports that the actor has started on this node. A spawn that is in progress here still has to reach it. */
    void started(HostedActor cell) {
        hasPassedSpawn = false;
        if (!route.isLocating()) {
            spec = null;
            unreportedSpec = null;
        } else if (isSharded() && spec != null) {
            // Otherwise a message could delete the actor first, and the end of this search would discard the next
            // spawn.
            route.confirm();
        }
        var replaced = replacement;
        if (replaced != null) {
            replaced.started().complete(true);
        }
        notifyShard(cell);
        route.found(cell, false);
    }

    /** Retires a cell that can't serve a spawn, such as one that only keeps a tombstone. */
    public void replace(HostedActor cell) {
        var started = new CompletableFuture<Boolean>();
        replacement = new Replacement(cell, started);
        context.loop().schedule(REPLACEMENT_NANOS, () -> started.complete(false));
        cell.retire(this);
    }

    /** Runs a task when the cell's successor starts, or returns false if no spawn has replaced it. Thread-safe. */
    boolean afterReplacementOf(Watchable cell, Runnable task) {
        var replaced = replacement;
        if (replaced == null || !cell.equals(replaced.cell())) {
            return false;
        }
        var _ = replaced.started().thenRun(task);
        return true;
    }

    /** Reports that the actor is stopping on another node, so that the next spawn has to start it. */
    void stopped() {
        hasPassedSpawn = false;
    }

    /** Reports that the actor can't be found or created, and fails the waiting messages. */
    public void lookupFailed(Supplier<AskException> error) {
        unreportedSpec = route.hasMessages() ? null : pendingSpec();
        spec = null;
        notFound(error);
    }

    /** Fails the waiting messages and returns true, unless the actor has been spawned, even by a concurrent call. */
    boolean failUnlessSpawned(Supplier<AskException> error) {
        synchronized (route) {
            if (pendingSpec() != null) {
                return false;
            }
            notFound(error);
            return true;
        }
    }

    /** Fails the waiting messages because the lookup has timed out. A pending spawn is kept for the next message. */
    public void notFound(Supplier<AskException> error) {
        route.notFound(error);
    }

    /** Fails an element that can't be delivered. */
    void reject(Object element, Supplier<? extends AskException> error) {
        switch (element) {
            case ActorCommand command -> command.onNotFound(error);
            case Barrier barrier -> barrier.reach();
            // The lookup may have been answered by another node.
            case PendingAsk ask -> ask.fail(ask.delivery() == null ? error::get : OutcomeCodec.decode(error::get));
            default -> deadLetter(element, String.valueOf(error.get().getMessage()));
        }
    }

    @Override
    void ifRemote(BiConsumer<PeerLink, ActorAddress> remote) {
        if (route.location() instanceof PeerLink link) {
            remote.accept(link, address());
        }
    }

    /** Reports that the actor is now on the given process, or on none if it is null. */
    public void moved(@Nullable Peer host) {
        var known = route.location();
        if ((known instanceof PeerLink link && !link.peer().equals(host))
                || (known instanceof HostedActor && !context.self().equals(host))) {
            route.invalidate(known);
        }
    }

    /** Discards the cached location if it is the given one. */
    public void invalidate(Object location) {
        route.invalidate(location);
    }

    /** Returns whether messages from this node go to another node, or may still be on their way there. */
    public boolean leadsElsewhere() {
        return route.leadsElsewhere();
    }

    /** Returns the timeout of the asks that wait for the lookup if nothing else does and all of them may be shed, and otherwise null. */
    public @Nullable Duration timeoutIfSheddable() {
        var timeout = new AtomicReference<@Nullable Duration>();
        boolean hasOthers = route.isWaiting(each -> {
            timeout.set(each instanceof PendingAsk ask ? context.local().timeoutIfSheddable(ask, type()) : null);
            return timeout.get() == null;
        });
        return hasOthers ? null : timeout.get();
    }

    /** Sheds the waiting asks that are too late for a load that takes this long. If nothing else needs the actor, ends the lookup and returns true. */
    public boolean shedAndCancelLookup(long loadNanos) {
        var local = context.local();
        return route.shedAndCancelLookup(
                ask -> local.timeoutIfSheddable(ask, type()) != null && local.shedsBeforeLoad(ask, loadNanos));
    }

    /** Returns whether a spawn or a message is still waiting for the lookup. */
    public boolean isAwaited() {
        return spec != null || route.hasMessages();
    }

    // ---- commands: any thread

    @Override
    public void addWatcher(Watcher watcher) {
        deliver(
                outlivesNode()
                        ? context.watches().follow(this, watcher)
                        : new ActorCommand.AddWatcher(context.watches(), this, watcher));
    }

    @Override
    public void removeWatcher(Watcher watcher) {
        if (outlivesNode()) {
            context.watches().unfollow(this, watcher);
        } else {
            deliver(new ActorCommand.Unwatch(context.watches(), this, watcher));
        }
    }

    /** Whether another node can take the actor over. A child stops when its parent moves. */
    boolean outlivesNode() {
        return isSharded() && ShardedName.rootOf(name()).equals(name());
    }

    @Override
    public void stop() {
        deliver(new ActorCommand.Stop());
    }

    /** Passes on a stop from a node that doesn't know yet that the actor has moved. Call it on the loop. */
    public void forwardStop(PeerLink from) {
        forwardInbound(from, new ActorCommand.Stop(), 0);
    }
}
