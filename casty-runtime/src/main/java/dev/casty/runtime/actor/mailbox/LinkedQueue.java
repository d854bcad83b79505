package dev.casty.runtime.actor.mailbox;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The queue of an unbounded mailbox, which also tracks whether its consumer is idle. It is Dmitry Vyukov's
 * multi-producer, single-consumer queue: a producer swaps its node in as the tail, which fixes the order, and then
 * links the previous node to it. Between these two steps, the consumer sees a tail that it can't reach, and spins for
 * the few instructions until the link appears.
 *
 * <p><b>Idle state.</b> A consumer that finds the queue empty sets the tail to null. Exactly one producer then learns
 * from its swap that it must wake the consumer. A separate flag would cost the producer another atomic operation and
 * the consumer a fence. An idle queue also has no node, which saves 24 bytes per actor.
 *
 * <p><b>Current message.</b> The message being handled stays in the head node until it is removed. The consumer
 * therefore needs no field for it; storing a reference into an old-generation object costs a fence. If the head has no
 * message, the first waiting message is in its successor.
 *
 * <p><b>Layout.</b> A cell extends its queue, which saves an object per actor and a cache line per message. The
 * subclass declares the head field, as far from the tail as possible, because false sharing between the two would halve
 * the throughput of both producers and consumer.
 */
public abstract class LinkedQueue {
    private static final VarHandle TAIL;
    private static final VarHandle NEXT;

    static {
        try {
            var lookup = MethodHandles.lookup();
            TAIL = lookup.findVarHandle(LinkedQueue.class, "tail", QueueNode.class);
            NEXT = lookup.findVarHandle(QueueNode.class, "next", QueueNode.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    /** The number of times that the consumer spins for a link before it yields. */
    private static final int SPINS = 100;

    /** Null while the consumer is idle. Unlike a sentinel, null needs no fence when stored into an old object. */
    private volatile @Nullable QueueNode tail;

    /** Creates an empty queue whose consumer is awake. */
    protected LinkedQueue() {
        var stub = new QueueNode(null);
        // No fence is needed, because publishing the queue has one.
        TAIL.set(this, stub);
        head(stub);
    }

    /** Returns the head. A plain field suffices, because the tail hands over the right to use it. */
    protected abstract @Nullable QueueNode head();

    /** Sets the head, which is null while idle. Called by the constructor, the consumer and the waking producer. */
    protected abstract void head(@Nullable QueueNode head);

    // ---- any thread

    /** Adds a message. Returns true if the consumer was idle, in which case only this caller must schedule it. */
    public final boolean push(Object message) {
        var node = message instanceof Envelope envelope ? envelope.toNode() : new QueueNode(message);
        var previous = (@Nullable QueueNode) TAIL.getAndSet(this, node);
        if (previous == null) {
            head(node);
            return true;
        }
        NEXT.setRelease(previous, node);
        return false;
    }

    /** Wakes the consumer without a message. The result has the same meaning as that of {@link #push}. */
    public final boolean tryWake() {
        if (tail != null) {
            return false;
        }
        var stub = new QueueNode(null);
        if (!TAIL.compareAndSet(this, null, stub)) {
            return false;
        }
        head(stub);
        return true;
    }

    /** Whether the consumer is idle, which implies that the queue is empty. */
    public final boolean isIdle() {
        return tail == null;
    }

    // ---- the consumer

    /** Returns the oldest message, or null. The message stays in the queue until {@link #remove} is called. */
    public final @Nullable Object peek() {
        var first = head();
        if (first == null) {
            return null;
        }
        var message = first.message;
        return message == null ? advance(first) : message;
    }

    private @Nullable Object advance(QueueNode handled) {
        var next = (QueueNode) NEXT.getAcquire(handled);
        if (next == null) {
            if (handled == tail) {
                return null;
            }
            next = awaitLink(handled);
        }
        // A dead node in the old generation must not keep its successors alive.
        NEXT.set(handled, null);
        head(next);
        return next.message;
    }

    @SuppressWarnings("ThreadPriorityCheck") // a descheduled producer may need this core
    private static QueueNode awaitLink(QueueNode node) {
        for (int spins = 0; ; spins++) {
            var next = (QueueNode) NEXT.getAcquire(node);
            if (next != null) {
                return next;
            }
            if (spins < SPINS) {
                Thread.onSpinWait();
            } else {
                Thread.yield();
            }
        }
    }

    /** Returns the last result of {@link #peek}, or null once it has been removed. */
    protected final @Nullable Object currentElement() {
        var first = head();
        return first == null ? null : first.message;
    }

    /**
     * Makes a message that was never enqueued the current one, until {@link #remove} is called. Returns false if the
     * head holds another message, in which case the consumer must keep track of it.
     */
    protected final boolean borrowHead(Object message) {
        var first = head();
        if (first == null || first.message != null) {
            return false;
        }
        first.message = message;
        return true;
    }

    /** Removes the current message, if there is one. */
    public final void remove() {
        var first = head();
        if (first != null) {
            first.message = null;
        }
    }

    /** Removes and returns the oldest message, or returns null. */
    public final @Nullable Object poll() {
        var message = peek();
        remove();
        return message;
    }

    /**
     * Becomes idle if the queue is empty. The thread whose {@link #push} or {@link #tryWake} next returns true then
     * takes over the role of the consumer.
     */
    public final boolean tryIdle() {
        var handled = head();
        if (handled == null) {
            return true;
        }
        if (handled.message != null || handled != tail) {
            return false;
        }
        // Cleared before the swap, because afterward the head belongs to the next producer.
        head(null);
        if (TAIL.compareAndSet(this, handled, null)) {
            return true;
        }
        head(handled);
        return false;
    }

    /**
     * Returns the first message of a type among the first {@code limit} nodes, or null. Any thread may call this
     * method, but the result may be stale.
     */
    public final <M> @Nullable M first(Class<M> kind, int limit) {
        return kind.cast(find(kind::isInstance, limit));
    }

    /** Like {@link #first}, for the first message that meets a condition. */
    public final @Nullable Object find(Predicate<Object> condition, int limit) {
        var node = head();
        for (int seen = 0; node != null && seen < limit; seen++) {
            var message = node.message;
            if (message != null && condition.test(message)) {
                return message;
            }
            node = (QueueNode) NEXT.getAcquire(node);
        }
        return null;
    }

    /** Returns the number of messages other than markers, capped at {@code limit}. */
    public final int count(int limit) {
        int count = 0;
        for (var node = head(); node != null && count < limit; node = (QueueNode) NEXT.getAcquire(node)) {
            var message = node.message;
            if (message != null && !(message instanceof Envelope envelope && envelope.isMarker())) {
                count++;
            }
        }
        return count;
    }
}
