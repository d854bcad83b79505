package dev.casty.cluster.routing;

import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.messaging.Forwarder;
import dev.casty.runtime.actor.host.Barrier;
import dev.casty.runtime.actor.host.PendingAsk;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The messages that wait in one {@link Route}, and the barriers that they wait for. It exists only while there are any.
 * Guarded by the route's lock.
 */
final class RouteBuffer {
    /** The number of messages at which senders have to wait. */
    static final int MAX_WAITING = 10_000;
    /** The size at which senders on other nodes have to wait. Local messages are not serialized, like a mailbox's. */
    static final int MAX_FORWARDED_BYTES = 8 * 1024 * 1024;
    /** The approximate memory overhead per message. */
    private static final int OVERHEAD_BYTES = 128;

    private final ForwardingBudget budget;
    private final OutstandingBarriers barriers = new OutstandingBarriers();
    /** Messages left over from the actor's previous mailbox, or promoted to pass the waiting ones. */
    private final Deque<Object> leftover = new ArrayDeque<>(1);
    /** Newer messages, either plain or wrapped in {@link Forwarded}. */
    private final Deque<Object> waiting = new ArrayDeque<>(1);
    /** Messages that bounce during a send because the actor is being passivated. */
    private final List<Object> bounced = new ArrayList<>();

    /** Whether the last flush ended at a full mailbox. */
    boolean isMailboxFull;

    boolean isFlushScheduled;
    boolean isExpiryScheduled;

    private @Nullable Runnable onUnblocked;
    private boolean isSending;
    private int forwarded;
    private long forwardedBytes;

    /**
     * A message from another node that has to be forwarded, or must queue behind older messages.
     *
     * @param deadline the time until which it may wait for a barrier
     */
    private record Forwarded(PeerLink from, Object element, long deadline, long bytes) {}

    RouteBuffer(ForwardingBudget budget) {
        this.budget = budget;
    }

    OutstandingBarriers barriers() {
        return barriers;
    }

    // ---- adding

    /** Adds a local sender's message, or returns false if the buffer is full. */
    boolean add(Object element) {
        return waiting.size() < MAX_WAITING && waiting.add(element);
    }

    /** Like {@link #add}, but only behind a message, and even if the buffer is full. */
    boolean addBehindMessages(ActorCommand command) {
        return contains(element -> !(element instanceof Barrier)) && waiting.add(command);
    }

    /** Adds another node's message, or returns false if it exceeds the node's budget. */
    boolean addForwarded(PeerLink from, Object element, int payloadBytes, long deadline) {
        // Rejecting a barrier would let later messages overtake those that wait here.
        long bytes = element instanceof Barrier ? 0 : (long) payloadBytes + OVERHEAD_BYTES;
        if (bytes > 0 ? !budget.reserve(bytes) : forwarded >= 2 * MAX_WAITING) {
            return false;
        }
        forwarded++;
        forwardedBytes += bytes;
        return waiting.add(new Forwarded(from, element, deadline, bytes));
    }

    /** Adds a message that the actor's old cell did not process. */
    void addLeftover(Object element) {
        (isSending ? bounced : leftover).add(element);
    }

    /** Lets messages from other nodes pass local ones, unless a barrier holds them. Returns whether there were any. */
    boolean promoteForwarded() {
        return forwarded > 0
                && leftover.isEmpty()
                && waiting.removeIf(pending ->
                        pending instanceof Forwarded each && !barriers.holds(each.from()) && leftover.add(each));
    }

    // ---- removing

    /** Sends the leftover messages in order, and returns whether none remain. */
    boolean sendLeftover(Object location, Predicate<Object> sender) {
        return send(leftover, location, sender);
    }

    /** Sends the waiting messages in order, and returns whether none remain. */
    boolean sendWaiting(Object location, Predicate<Object> sender) {
        return send(waiting, location, sender);
    }

    private boolean send(Deque<Object> pending, Object location, Predicate<Object> sender) {
        for (var first = pending.peek(); first != null; first = pending.peek()) {
            isSending = true;
            boolean isSent = isCompletedAsk(first) || sender.test(contentOf(first));
            isSending = false;
            if (isSent) {
                release(pending.remove());
                if (first instanceof Forwarded each && location instanceof PeerLink to && to != each.from()) {
                    barriers.onForwarded(each.from(), each.element());
                }
            }
            if (!isSent || !bounced.isEmpty()) {
                // These are older than everything that is still buffered.
                bounced.reversed().forEach(leftover::addFirst);
                bounced.clear();
                return false;
            }
        }
        return true;
    }

    /** Reaches the barriers that follow no leftover message. */
    void reachLeftoverBarriers() {
        while (!leftover.isEmpty() && contentOf(leftover.peek()) instanceof Barrier barrier) {
            release(leftover.remove());
            barrier.reach();
        }
    }

    /** Removes all messages, oldest first. */
    void drain(Consumer<Object> action) {
        while (hasMessages()) {
            action.accept(release((leftover.isEmpty() ? waiting : leftover).remove()));
        }
    }

    /** Removes and returns the waiting messages from other nodes whose deadline has passed. */
    List<Object> removeOverdue(long now) {
        var overdue = new ArrayList<>();
        waiting.removeIf(
                pending -> pending instanceof Forwarded each && each.deadline() - now <= 0 && overdue.add(pending));
        overdue.replaceAll(this::release);
        return overdue;
    }

    /** Discards the matching asks, which must need no delivery. */
    void removeAsks(Predicate<PendingAsk> filter) {
        var removed = new ArrayList<>();
        Predicate<Object> isRemoved =
                pending -> contentOf(pending) instanceof PendingAsk ask && filter.test(ask) && removed.add(pending);
        waiting.removeIf(isRemoved);
        leftover.removeIf(isRemoved);
        removed.forEach(this::release);
    }

    /** Accounts for a removed entry, and returns its message. */
    private Object release(Object pending) {
        if (pending instanceof Forwarded each) {
            forwarded--;
            forwardedBytes -= each.bytes();
            budget.release(each.bytes());
        }
        return contentOf(pending);
    }

    // ---- backpressure

    /** Returns whether other nodes have to wait, because the buffer is full or a full mailbox holds up their messages. */
    boolean isBlocked() {
        return forwarded >= MAX_WAITING
                || forwardedBytes >= MAX_FORWARDED_BYTES
                || (isMailboxFull && (forwarded > 0 || !leftover.isEmpty()));
    }

    /** See {@link Forwarder#waitIfBlocked}. */
    boolean waitIfBlocked(Runnable callback) {
        boolean blocked = isBlocked();
        if (blocked) {
            onUnblocked = callback;
        }
        return blocked;
    }

    void notifyIfUnblocked() {
        var callback = onUnblocked;
        if (callback != null && !isBlocked()) {
            onUnblocked = null;
            callback.run();
        }
    }

    // ---- queries

    boolean hasMessages() {
        return !leftover.isEmpty() || !waiting.isEmpty();
    }

    boolean hasLeftover() {
        return !leftover.isEmpty();
    }

    /** Returns whether there is no message or barrier to keep track of. */
    boolean isUnused() {
        return !hasMessages() && barriers.isUnused();
    }

    /** Returns the earliest deadline of the waiting messages from other nodes. */
    OptionalLong firstDeadline() {
        if (forwarded > 0) {
            for (var pending : waiting) {
                if (pending instanceof Forwarded each) {
                    return OptionalLong.of(each.deadline());
                }
            }
        }
        return OptionalLong.empty();
    }

    boolean contains(Predicate<Object> test) {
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

    private static Object contentOf(Object pending) {
        return pending instanceof Forwarded each ? each.element() : pending;
    }

    private static boolean isCompletedAsk(Object pending) {
        return contentOf(pending) instanceof PendingAsk ask && ask.isDone();
    }
}
