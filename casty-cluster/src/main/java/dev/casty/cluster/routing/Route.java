package dev.casty.cluster.routing;

import dev.casty.AskException;
import dev.casty.MailboxFullException;
import dev.casty.cluster.NotSentException;
import dev.casty.cluster.OwnerUnavailableException;
import dev.casty.cluster.link.PeerLink;
import dev.casty.codec.CodecException;
import dev.casty.runtime.host.Barrier;
import dev.casty.runtime.host.HostedActor;
import dev.casty.runtime.host.PendingAsk;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Caches a clustered actor's location, and buffers its messages while the location is unknown.
 *
 * <p>When a replicated actor moves, it leaves messages in its old mailbox and in transit to its old node. Those are
 * forwarded, and later messages must not overtake them. The route therefore sends a barrier to the old location after
 * the last message, and holds new messages until the barrier is reached.
 *
 * <p>If the actor has moved to this node, that barrier and the messages before it come back here. They must pass even
 * if the actor has stopped again in the meantime, or the barrier would wait for itself.
 *
 * <p>Nodes with stale views of each other can deadlock, each holding the other's barrier behind its own. Messages
 * forwarded by other nodes therefore wait only until a deadline.
 *
 * <p>Any thread may send. Buffered messages are flushed on the loop, which never blocks on a full mailbox.
 */
final class Route {
    /** The maximum number of buffered messages. */
    static final int MAX_WAITING = 10_000;
    /** The maximum size of the buffered messages from other nodes. Local messages are not serialized, like a mailbox's. */
    static final int MAX_FORWARDED_BYTES = 64 * 1024 * 1024;

    private final TargetContext context;
    private final NamedTarget target;
    /** Where to send directly: a local {@link HostedActor}, a {@link PeerLink}, or null if messages must wait. */
    private volatile @Nullable Object destination;

    /** The actor's last known location. Leftover messages may go there before the route opens. */
    private @Nullable Object location;
    /** The actor's cell, if it was last found on this node. */
    private volatile @Nullable HostedActor cell;
    /** Messages left over from the actor's previous mailbox, which are older than the waiting ones. */
    private final Deque<Object> leftover = new ArrayDeque<>(1);
    /** Messages that bounce during a flush because the actor is being passivated; null outside a flush. */
    private @Nullable Deque<Object> bounced;

    /** Newer messages, either plain or wrapped in {@link Forwarded}. */
    private final Deque<Object> waiting = new ArrayDeque<>(1);

    private final OutstandingBarriers barriers = new OutstandingBarriers();

    /** An upper bound of the size of the {@link Forwarded} messages. */
    private int forwardedBytes;

    private boolean locating;
    /** Whether messages wait for the search in progress, although the actor's location is known. */
    private boolean confirming;

    /** Whether the last flush ended at a full mailbox. */
    private boolean isMailboxFull;

    private @Nullable Runnable onUnblocked;
    private boolean flushScheduled;
    private boolean expiryScheduled;

    Route(TargetContext context, NamedTarget target) {
        this.context = context;
        this.target = target;
    }

    /** The barrier that follows the last message to the actor's old location. */
    private final class FlushBarrier extends Barrier {
        FlushBarrier(Runnable countDown) {
            super(() -> context.loop().execute(() -> onBarrierReached(countDown)));
        }

        boolean isOf(Route route) {
            return Route.this == route;
        }
    }

    /**
     * A message from another node that has to be forwarded, or must queue behind older messages.
     *
     * @param deadline the time until which it may wait for a barrier
     */
    private record Forwarded(Object element, long deadline, int bytes) {}

    private static Object contentOf(Object pending) {
        return pending instanceof Forwarded forwarded ? forwarded.element() : pending;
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
        if (context.links().isClosed()) {
            target.reject(element, target::closedException);
            return BufferResult.BUFFERED;
        }
        if (destination != null && destination != tried) {
            return BufferResult.ROUTE_OPEN;
        }
        if (tried != null && destination == tried) {
            closeLocation(tried);
        }
        if (waiting.size() >= MAX_WAITING) {
            return BufferResult.FULL;
        }
        waiting.add(element);
        scheduleFlush();
        return BufferResult.BUFFERED;
    }

    /** Like {@link #buffer}, but called on the loop, so it flushes immediately. Returns false if the buffer is full. */
    synchronized boolean passOn(Object element, int bytes) {
        if (waiting.size() >= MAX_WAITING || !reserve(bytes)) {
            return false;
        }
        waiting.add(new Forwarded(element, context.loop().nanoTime() + context.handoverNanos(), bytes));
        flush();
        if (!waiting.isEmpty()) {
            scheduleExpiry(context.handoverNanos());
        }
        return true;
    }

    /** Messages leave the buffer in many ways, so their total is recounted only when it seems to be too large. */
    private boolean reserve(int bytes) {
        if (bytes > MAX_FORWARDED_BYTES - forwardedBytes) {
            forwardedBytes = waiting.stream()
                    .mapToInt(pending -> pending instanceof Forwarded forwarded ? forwarded.bytes() : 0)
                    .sum();
        }
        boolean fits = forwardedBytes == 0 || bytes == 0 || bytes <= MAX_FORWARDED_BYTES - forwardedBytes;
        forwardedBytes += fits ? bytes : 0;
        return fits;
    }

    private void scheduleExpiry(long nanos) {
        if (!expiryScheduled) {
            expiryScheduled = true;
            context.loop().schedule(nanos, this::rejectOverdue);
        }
    }

    private synchronized void rejectOverdue() {
        expiryScheduled = false;
        long now = context.loop().nanoTime();
        var overdue = new ArrayList<Object>();
        waiting.removeIf(pending -> !barriers.isEmpty()
                && pending instanceof Forwarded forwarded
                && forwarded.deadline() - now <= 0
                && overdue.add(forwarded.element()));
        for (var element : overdue) {
            target.reject(
                    element,
                    () -> new OwnerUnavailableException(
                            target.path() + " is moving, and earlier messages have not reached it yet."
                                    + " The message was not processed, so it is safe to retry"));
        }
        // A message that is overdue, but not behind a barrier, is checked again after a full period.
        waiting.stream()
                .filter(Forwarded.class::isInstance)
                .mapToLong(pending -> ((Forwarded) pending).deadline() - now)
                .map(nanosLeft -> nanosLeft > 0 ? nanosLeft : context.handoverNanos())
                .min()
                .ifPresent(this::scheduleExpiry);
    }

    /** Called after a direct send. If the route has closed since, the sender's next message must not overtake it. */
    void sent(Object used) {
        if (destination != used) {
            sentLate(used);
        }
    }

    private synchronized void sentLate(Object used) {
        if (location != used) {
            closeLocation(used);
            scheduleFlush();
        }
    }

    /** Takes back a message that the actor's old cell did not process. Called in mailbox order. */
    synchronized void takeBack(Object element) {
        if (element instanceof FlushBarrier barrier && barrier.isOf(this)) {
            barrier.reach();
            return;
        }
        if (context.links().isClosed()) {
            target.reject(element, target::closedException);
            return;
        }
        if (location instanceof HostedActor old && old.isTerminating()) {
            closeLocation(old);
        }
        if (bounced == null) {
            leftover.add(element);
            scheduleFlush();
        } else {
            bounced.add(element);
        }
    }

    /** Closes the route to a location that is no longer valid. */
    private void closeLocation(Object old) {
        if (location == old) {
            location = null;
        }
        destination = null;
        // A node forwards messages only for replicated and keyed actors. It rejects the rest, which need no barrier.
        if (old instanceof HostedActor || target.isReplicated() || target.isKeyed()) {
            var barrier = new FlushBarrier(barriers.add(old));
            context.loop().execute(() -> sendBarrier(old, barrier));
        }
    }

    private void sendBarrier(Object old, Barrier barrier) {
        if (old instanceof HostedActor oldCell) {
            oldCell.enqueueBarrier(barrier);
        } else if (!(old instanceof PeerLink link) || !context.barriers().send(link, target.address(), barrier)) {
            barrier.reach();
        }
    }

    private synchronized void onBarrierReached(Runnable countDown) {
        countDown.run();
        flush();
    }

    private synchronized void scheduleFlush() {
        if (!flushScheduled) {
            flushScheduled = true;
            context.loop().execute(this::runScheduledFlush);
        }
    }

    private synchronized void runScheduledFlush() {
        flushScheduled = false;
        flush();
    }

    // ---- location lookup: on the loop unless noted otherwise

    /** Starts a lookup unless the location is known, and returns whether it is unknown. Thread-safe. */
    synchronized boolean locate() {
        if (location instanceof HostedActor old && old.isTerminating()) {
            closeLocation(old);
        }
        if (location == null && !locating) {
            locating = true;
            context.loop().execute(target::locate);
        }
        return location == null;
    }

    /** Starts a search unless one is in progress, and holds back new messages until it has ended. Thread-safe. */
    synchronized void confirm() {
        destination = null;
        confirming = true;
        if (!locating) {
            locating = true;
            context.loop().execute(target::locate);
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
        if (cell != null && target.isReplicated()) {
            barriers.onArrival();
        }
        flush();
    }

    /** Sends as many buffered messages as ordering allows, and opens the route if none remain. */
    private void flush() {
        isMailboxFull = false;
        var current = location;
        if (current instanceof HostedActor old && old.isTerminating()) {
            closeLocation(old);
            current = null;
        }
        boolean isOpen =
                current != null && flushOlder(current) && barriers.isEmpty() && !confirming && flush(waiting, current);
        destination = isOpen ? current : null;
        if (location == null) {
            flushWithoutLocation();
        }
        var callback = onUnblocked;
        if (callback != null && !isBlocked()) {
            onUnblocked = null;
            callback.run();
        }
    }

    private boolean flushOlder(Object current) {
        return flush(leftover, current) && (!promoteForwarded() || flush(leftover, current));
    }

    /**
     * Treats forwarded messages as leftovers if the route is closed only to order the messages of local senders: behind
     * their spawn, or behind what they sent to previous owners. Returns whether there were any.
     */
    private boolean promoteForwarded() {
        boolean mayPass = leftover.isEmpty() && (barriers.isEmpty() ? confirming : barriers.areAllToPreviousOwners());
        return mayPass && waiting.removeIf(pending -> pending instanceof Forwarded && leftover.add(contentOf(pending)));
    }

    /**
     * Starts a lookup if a message needs one. A barrier that follows no message is reached here. Otherwise every cached
     * route to a node that leaves would activate its actor on the next owner.
     */
    private void flushWithoutLocation() {
        if (promoteForwarded()) {
            while (leftover.peek() instanceof Barrier barrier) {
                leftover.remove();
                barrier.reach();
            }
        }
        if (!leftover.isEmpty() || isWaiting(element -> !(element instanceof Barrier))) {
            locate();
            return;
        }
        while (barriers.isEmpty() && !waiting.isEmpty()) {
            ((Barrier) contentOf(waiting.remove())).reach();
        }
    }

    /** Returns false if messages remain, for example because the actor's node is dead or its mailbox is full. */
    private boolean flush(Deque<Object> pending, Object current) {
        for (var first = pending.peek(); first != null; first = pending.peek()) {
            var returnedNow = new ArrayDeque<>(1);
            bounced = returnedNow;
            boolean isSent = isCompletedAsk(first) || flush(contentOf(first), current);
            bounced = null;
            if (isSent) {
                pending.remove();
            }
            if (!returnedNow.isEmpty()) {
                // These are older than everything that is still buffered.
                returnedNow.descendingIterator().forEachRemaining(leftover::addFirst);
                scheduleFlush();
            }
            if (!isSent || !returnedNow.isEmpty()) {
                return false;
            }
        }
        return true;
    }

    private boolean flush(Object element, Object current) {
        try {
            if (current instanceof HostedActor localCell) {
                return deliverLocally(element, localCell);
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

    private boolean deliverLocally(Object element, HostedActor localCell) {
        switch (element) {
            case ActorCommand command -> command.executeLocally(localCell);
            case Barrier barrier -> localCell.enqueueBarrier(barrier);
            default -> {
                isMailboxFull = !localCell.deliverOrWait(element, this::scheduleFlush);
                return !isMailboxFull;
            }
        }
        return true;
    }

    /** Fails all buffered messages, because the lookup has failed. */
    synchronized void notFound(Supplier<AskException> error) {
        locating = false;
        confirming = false;
        for (var pending = leftover.isEmpty() ? waiting : leftover;
                !pending.isEmpty();
                pending = leftover.isEmpty() ? waiting : leftover) {
            target.reject(contentOf(pending.remove()), error);
        }
    }

    /**
     * Returns whether messages from other nodes must queue behind those of the actor's previous cell and those
     * forwarded since. They need not wait for barriers to other nodes, which only order the messages of local senders.
     */
    synchronized boolean hasOlderMessages(HostedActor current) {
        return destination != current
                && (!target.isReplicated() || barriers.hasLocal() || !leftover.isEmpty() || isBlocked());
    }

    /** Returns whether a full mailbox holds up messages that may have come from other nodes. */
    private boolean isBlocked() {
        return isMailboxFull && (!leftover.isEmpty() || waiting.stream().anyMatch(Forwarded.class::isInstance));
    }

    /** See {@link NamedTarget#waitIfBlocked}. */
    synchronized boolean waitIfBlocked(Runnable callback) {
        boolean blocked = isBlocked();
        if (blocked) {
            onUnblocked = callback;
        }
        return blocked;
    }

    synchronized boolean leadsElsewhere() {
        return location instanceof PeerLink || barriers.hasRemote();
    }

    /** Discards the cached location if it is the given one. */
    synchronized void invalidate(Object stale) {
        if (stale.equals(location)) {
            closeLocation(stale);
        }
    }

    /** Returns the actor's last known location, or null. */
    synchronized @Nullable Object location() {
        return location;
    }

    /** Discards completed asks, and returns whether any messages remain buffered. */
    synchronized boolean hasMessages() {
        waiting.removeIf(Route::isCompletedAsk);
        leftover.removeIf(Route::isCompletedAsk);
        return !(waiting.isEmpty() && leftover.isEmpty());
    }

    /** Returns whether the message is an ask that has already completed, for example by timing out. */
    private static boolean isCompletedAsk(Object pending) {
        return contentOf(pending) instanceof PendingAsk ask && ask.isDone();
    }

    /** Returns whether a buffered element matches. */
    synchronized boolean isWaiting(Predicate<Object> test) {
        return contains(leftover, test) || contains(waiting, test);
    }

    private static boolean contains(Deque<Object> pending, Predicate<Object> test) {
        for (var each : pending) {
            if (test.test(contentOf(each))) {
                return true;
            }
        }
        return false;
    }
}
