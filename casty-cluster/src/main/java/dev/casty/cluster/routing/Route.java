package dev.casty.cluster.routing;

import dev.casty.AskException;
import dev.casty.MailboxFullException;
import dev.casty.cluster.NotSentException;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.transport.Loop;
import dev.casty.codec.CodecException;
import dev.casty.runtime.actor.host.Barrier;
import dev.casty.runtime.actor.host.HostedActor;
import dev.casty.runtime.actor.host.PendingAsk;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Caches a clustered actor's location, and buffers its messages while the location is unknown.
 *
 * <p>When a sharded actor moves, it leaves messages in its old mailbox and in transit to its old node. Those are
 * forwarded, and later messages must not overtake them. The route therefore sends a barrier to the old location after
 * the last message, and holds new messages until the barrier is reached.
 *
 * <p>If the actor has moved to this node, that barrier and the messages before it come back here. They must pass even
 * if the actor has stopped again in the meantime, or the barrier would wait for itself. Only a node whose own messages
 * are among them has to wait for that barrier, like a local sender.
 *
 * <p>Nodes with stale views of each other can deadlock, each holding the other's barrier behind its own. Messages
 * forwarded by other nodes therefore wait only until a deadline.
 *
 * <p>Local senders bypass the route of a keyed actor while its {@link ShardRoute} is open. When they return, their
 * messages wait for barriers behind what they have sent that way. Forwarded messages never take the shard's route and
 * never wait for those barriers, so that it adds no cycles.
 *
 * <p>Any thread may send. Buffered messages are flushed on the loop, which never blocks on a full mailbox.
 */
final class Route {
    private final NamedTarget target;
    /** Null unless the actor is keyed and its shard has a single owner. */
    private final @Nullable ShardRoute shard;

    /** Where to send directly: a local {@link HostedActor}, a {@link PeerLink}, or null if messages must wait. */
    private volatile @Nullable Object destination;
    /** The actor's last known location. Leftover messages may go there before the route opens. */
    private @Nullable Object location;
    /** The actor's cell, if it was last found on this node. */
    private volatile @Nullable HostedActor cell;

    private @Nullable RouteBuffer buffer;

    /** Whether local senders may have used the shard's route last. There is no destination while they may. */
    private volatile boolean bypassed;

    private boolean locating;
    /** Whether messages wait for the search in progress, although the actor's location is known. */
    private boolean confirming;

    Route(NamedTarget target, @Nullable ShardRoute shard) {
        this.target = target;
        this.shard = shard;
        bypassed = shard != null;
    }

    /** The barrier that follows the last message to the actor's old location. */
    private final class FlushBarrier extends Barrier {
        FlushBarrier(Runnable countDown) {
            super(() -> loop().execute(() -> onBarrierReached(countDown)));
        }

        boolean isOf(Route route) {
            return Route.this == route;
        }
    }

    private Loop loop() {
        return target.context.loop();
    }

    private RouteBuffer buffer() {
        if (buffer == null) {
            buffer = new RouteBuffer(target.context.budget());
        }
        return buffer;
    }

    @Nullable
    ShardRoute shard() {
        return shard;
    }

    /** Returns the destination for direct sends, or null. Thread-safe. */
    @Nullable
    Object destination() {
        return destination;
    }

    /** Returns the actor's cell if it was last found on this node. Thread-safe. */
    @Nullable
    HostedActor cell() {
        return cell;
    }

    // ---- sending: any thread

    /** The result of trying to buffer an element. */
    enum BufferResult {
        BUFFERED,
        /** The route has opened in the meantime, so the caller should send directly. */
        ROUTE_OPEN,
        FULL
    }

    /** Buffers an element until the route opens. {@code tried} is the destination that proved unusable, if any. */
    synchronized BufferResult buffer(@Nullable Object tried, Object element) {
        if (target.context.links().isClosed()) {
            target.reject(element, target::closedException);
            return BufferResult.BUFFERED;
        }
        if (destination != null && destination != tried) {
            return BufferResult.ROUTE_OPEN;
        }
        endBypass();
        if (tried != null && destination == tried) {
            closeLocation(tried);
        }
        if (!buffer().add(element)) {
            return BufferResult.FULL;
        }
        if (needsLookup(element)) {
            startLookup(); // Its result flushes the buffer.
        } else {
            scheduleFlush();
        }
        return BufferResult.BUFFERED;
    }

    /** Buffers a command if any messages are buffered, and returns whether it has. */
    synchronized boolean addBehindMessages(ActorCommand command) {
        return buffer != null && buffer.addBehindMessages(command);
    }

    private boolean needsLookup(Object element) {
        return location == null && !(element instanceof Barrier);
    }

    /**
     * Like {@link #buffer}, but called on the loop, so it flushes or starts the lookup immediately. Returns false if
     * there is no space.
     */
    boolean passOn(PeerLink from, Object element, int bytes) {
        boolean isAdded;
        boolean startsLookup;
        synchronized (this) {
            isAdded = buffer().addForwarded(from, element, bytes, loop().nanoTime() + target.context.handoverNanos());
            startsLookup = isAdded && !locating && needsLookup(element);
            locating |= startsLookup;
            flush();
        }
        if (startsLookup) {
            target.locate(); // Without the lock, because it may start the actor.
        }
        return isAdded;
    }

    /** Called after a direct send. If the route has closed since, the sender's next message must not overtake it. */
    void sent(Object used) {
        if (destination != used) {
            sentLate(used);
        }
    }

    private synchronized void sentLate(Object used) {
        if (location != used) {
            endBypass();
            closeLocation(used);
            scheduleFlush();
        }
    }

    /** Takes back a message that the actor's old cell did not process. Called in mailbox order. */
    synchronized void takeBack(Object element) {
        if (element instanceof FlushBarrier barrier && barrier.isOf(this)) {
            barrier.reach();
        } else if (target.context.links().isClosed()) {
            target.reject(element, target::closedException);
        } else {
            closeIfTerminating();
            buffer().addLeftover(element);
            scheduleFlush();
        }
    }

    // ---- switching to and from the shard's route: any thread

    boolean isBypassed() {
        return bypassed;
    }

    /** Lets local senders use the shard's route if nothing can be overtaken that way, and returns whether they may. */
    synchronized boolean yieldTo(PeerLink owner) {
        if (destination == owner && !target.isSpawnedHere()) {
            destination = null;
            bypassed = true;
        }
        return bypassed;
    }

    /** Makes local senders use this route, behind the messages that they have sent on the shard's route. */
    synchronized void endBypass() {
        if (bypassed && shard != null) {
            bypassed = false; // First, so that a concurrent sender either notices it or is ahead of the barriers.
            shard.usedPeers().forEach(this::sentByShard);
        }
    }

    /** Orders later messages behind those that were sent to a node on the shard's route. */
    synchronized void sentByShard(PeerLink used) {
        endBypass();
        // The current location gets its barrier when it is closed.
        if (location != used) {
            destination = null;
            sendBarrier(used, buffer().barriers().addBehindShardRoute());
        }
    }

    // ---- barriers

    private void closeIfTerminating() {
        if (location instanceof HostedActor old && old.isTerminating()) {
            closeLocation(old);
        }
    }

    /** Closes the route to a location that is no longer valid. */
    private void closeLocation(Object old) {
        if (location == old) {
            location = null;
        }
        destination = null;
        // A node forwards messages only for sharded and keyed actors. It rejects the rest, which need no barrier.
        if (old instanceof HostedActor || target.isSharded() || target.isKeyed()) {
            sendBarrier(old, buffer().barriers().add(old));
            scheduleExpiry(buffer());
        }
    }

    private void sendBarrier(Object old, Runnable countDown) {
        var barrier = new FlushBarrier(countDown);
        loop().execute(() -> {
            if (old instanceof HostedActor oldCell) {
                oldCell.enqueueBarrier(barrier);
            } else if (!target.send((PeerLink) old, barrier)) {
                barrier.reach();
            }
        });
    }

    private synchronized void onBarrierReached(Runnable countDown) {
        countDown.run();
        flush();
    }

    /** Starts the timer for the messages from other nodes that wait for a barrier. */
    private void scheduleExpiry(RouteBuffer pending) {
        if (!pending.isExpiryScheduled && !pending.barriers().isEmpty()) {
            pending.firstDeadline().ifPresent(deadline -> {
                long nanosLeft = deadline - loop().nanoTime();
                pending.isExpiryScheduled = true;
                // A message that became overdue without a barrier ahead of it gets another full period.
                loop().schedule(nanosLeft > 0 ? nanosLeft : target.context.handoverNanos(), () -> expire(pending));
            });
        }
    }

    private synchronized void expire(RouteBuffer pending) {
        pending.isExpiryScheduled = false;
        if (!pending.barriers().isEmpty()) {
            pending.removeOverdue(loop().nanoTime()).forEach(each -> target.reject(each, target::movingException));
            settle(pending);
        }
    }

    // ---- location lookup: on the loop unless noted otherwise

    /** Starts a lookup unless the location is known, and returns whether it is unknown. Thread-safe. */
    synchronized boolean locate() {
        closeIfTerminating();
        if (location == null) {
            startLookup();
        }
        return location == null;
    }

    /** Starts a search unless one is in progress, and holds back new messages until it has ended. Thread-safe. */
    synchronized void confirm() {
        destination = null;
        confirming = true;
        startLookup();
    }

    private void startLookup() {
        if (!locating) {
            locating = true;
            loop().execute(target::locate);
        }
    }

    synchronized boolean isLocating() {
        return locating;
    }

    /** Sets the actor's location: a local {@link HostedActor} or a {@link PeerLink}. */
    synchronized void found(Object current, boolean endsSearch) {
        confirming &= !endsSearch;
        locating = confirming;
        if (location instanceof HostedActor localCell && !localCell.isTerminating() && current != localCell) {
            flush();
            return; // The lookup started before the actor arrived here, so its result is stale.
        }
        if (location != null && location != current) {
            closeLocation(location);
        }
        location = current;
        cell = current instanceof HostedActor localCell ? localCell : null;
        if (cell != null && target.isSharded() && buffer != null) {
            buffer.barriers().onArrival();
        }
        if (cell != null && shard != null && shard.usedPeers().isEmpty()) {
            endBypass(); // It needs no barrier now, and saves the first local sender a trip through the loop.
        }
        flush();
    }

    /** Fails all buffered messages, because the lookup has failed. */
    synchronized void notFound(Supplier<AskException> error) {
        locating = false;
        confirming = false;
        var pending = buffer;
        if (pending != null) {
            pending.drain(each -> target.reject(each, error));
            settle(pending);
        }
    }

    /** Removes the asks that have been shed. If nothing else needs the actor, ends the lookup and returns true. */
    synchronized boolean shedAndCancelLookup(Predicate<PendingAsk> sheds) {
        var pending = buffer;
        if (pending == null) {
            return false;
        }
        pending.removeAsks(sheds);
        boolean isUnneeded = !pending.hasMessages() && !confirming && !target.isSpawnPending();
        locating &= !isUnneeded;
        settle(pending);
        return isUnneeded;
    }

    /** Discards the cached location if it is the given one. */
    synchronized void invalidate(Object stale) {
        if (stale.equals(location)) {
            closeLocation(stale);
        }
    }

    // ---- flushing: on the loop

    private synchronized void scheduleFlush() {
        var pending = buffer();
        if (!pending.isFlushScheduled) {
            pending.isFlushScheduled = true;
            loop().execute(() -> runScheduledFlush(pending));
        }
    }

    private synchronized void runScheduledFlush(RouteBuffer pending) {
        pending.isFlushScheduled = false;
        flush();
    }

    /** Sends as many buffered messages as ordering allows, and opens the route if none remain. */
    private void flush() {
        closeIfTerminating();
        var current = location;
        var pending = buffer;
        boolean isOpen = current != null && (pending == null ? !confirming : flush(pending, current));
        destination = isOpen && !bypassed ? current : null;
        if (pending != null) {
            if (location == null) {
                flushWithoutLocation(pending);
            }
            settle(pending);
        }
    }

    /** Returns false if messages must wait, for example because the actor's node is dead or its mailbox is full. */
    private boolean flush(RouteBuffer pending, Object current) {
        pending.isMailboxFull = false;
        Predicate<Object> sender = element -> send(pending, element, current);
        return pending.sendLeftover(current, sender)
                && (!promoteForwarded(pending) || pending.sendLeftover(current, sender))
                && pending.barriers().isEmpty()
                && !holdsLocalSenders(pending)
                && pending.sendWaiting(current, sender);
    }

    private boolean holdsLocalSenders(RouteBuffer pending) {
        return confirming || pending.barriers().hasBehindShardRoute();
    }

    /**
     * Treats forwarded messages as leftovers if the route is closed only to order the messages of local senders: behind
     * their spawn, or behind what they sent to previous owners. Returns whether there were any.
     */
    private boolean promoteForwarded(RouteBuffer pending) {
        var barriers = pending.barriers();
        return (barriers.isEmpty() ? holdsLocalSenders(pending) : barriers.areAllToPreviousOwners())
                && pending.promoteForwarded();
    }

    /**
     * Starts a lookup if a message needs one. A barrier that follows no message is reached here. Otherwise every cached
     * route to a node that leaves would activate its actor on the next owner.
     */
    private void flushWithoutLocation(RouteBuffer pending) {
        pending.isMailboxFull = false;
        if (promoteForwarded(pending)) {
            pending.reachLeftoverBarriers();
        }
        if (pending.hasLeftover() || pending.contains(element -> !(element instanceof Barrier))) {
            startLookup();
        } else if (pending.barriers().isEmpty()) {
            pending.drain(barrier -> ((Barrier) barrier).reach());
        }
    }

    private boolean send(RouteBuffer pending, Object element, Object current) {
        try {
            if (current instanceof HostedActor localCell) {
                pending.isMailboxFull = !NamedTarget.deliverOrWait(localCell, element, this::scheduleFlush);
                return !pending.isMailboxFull;
            }
            if (!target.send((PeerLink) current, element)) {
                location = null;
                return false;
            }
        } catch (MailboxFullException e) {
            target.reject(element, () -> e);
        } catch (CodecException e) {
            target.reject(element, () -> new NotSentException(String.valueOf(e.getMessage()), e));
        }
        return true;
    }

    /** Called after messages may have left the buffer. */
    private void settle(RouteBuffer pending) {
        scheduleExpiry(pending);
        pending.notifyIfUnblocked();
        if (buffer == pending && pending.isUnused()) {
            buffer = null;
        }
    }

    // ---- queries

    /**
     * Returns whether messages from other nodes must queue behind those of the actor's previous cell and those
     * forwarded since. A barrier to another node matters only if it follows forwarded messages.
     */
    synchronized boolean hasOlderMessages(HostedActor current) {
        return destination != current
                && (!target.isSharded()
                        || (buffer != null
                                && (buffer.barriers().holdsOtherNodes()
                                        || buffer.hasLeftover()
                                        || buffer.isBlocked())));
    }

    /** See {@link NamedTarget#waitIfBlocked}. */
    synchronized boolean waitIfBlocked(Runnable callback) {
        return buffer != null && buffer.waitIfBlocked(callback);
    }

    synchronized boolean leadsElsewhere() {
        return location instanceof PeerLink
                || (buffer != null && buffer.barriers().hasRemote());
    }

    /** Returns whether a message that has reached this node for the actor may not have been handled yet. */
    synchronized boolean mayHaveMessages() {
        return buffer != null || (location != null && !(location instanceof HostedActor local && local.isIdle()));
    }

    /** Returns the actor's last known location, or null. */
    synchronized @Nullable Object location() {
        return location;
    }

    /** Discards completed asks, and returns whether any messages remain buffered. */
    synchronized boolean hasMessages() {
        var pending = buffer;
        if (pending == null) {
            return false;
        }
        pending.removeAsks(PendingAsk::isDone);
        settle(pending);
        return pending.hasMessages();
    }

    /** Returns whether a buffered element matches. */
    synchronized boolean isWaiting(Predicate<Object> test) {
        return buffer != null && buffer.contains(test);
    }
}
