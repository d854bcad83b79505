package dev.casty.benchmarks.limit;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import org.jspecify.annotations.Nullable;

/**
 * A minimal actor that serves as the baseline. It consists of a linked multi-producer, single-consumer queue (Vyukov's)
 * and a flag that is set while the actor is scheduled or running. It handles up to 64 messages per turn on a
 * {@link ForkJoinPool} with one worker per core.
 *
 * <p>It avoids two pitfalls. Each turn is a new task, because a {@link ForkJoinTask} that is resubmitted repeatedly
 * gets lost on JDK 25. An actor that still has messages after its turn goes to the end of the pool's shared queue,
 * because a task in the worker's local queue would starve external submissions.
 *
 * @param <M> the message type
 */
abstract class HandWrittenActor<M> implements Runnable {
    private static final int BATCH = 64;
    private static final VarHandle NEWEST;
    private static final VarHandle NEXT;
    private static final VarHandle SCHEDULED;

    static {
        try {
            var lookup = MethodHandles.lookup();
            NEWEST = lookup.findVarHandle(HandWrittenActor.class, "newest", Node.class);
            SCHEDULED = lookup.findVarHandle(HandWrittenActor.class, "scheduled", int.class);
            NEXT = lookup.findVarHandle(Node.class, "next", Node.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    private final ForkJoinPool pool;
    /** The last node that was handled; pending messages follow it. Accessed only by the running turn. */
    private Node<M> handled = new Node<>(null);

    private volatile Node<M> newest = handled;
    private volatile int scheduled;
    private boolean stopped;

    HandWrittenActor(ForkJoinPool pool) {
        this.pool = pool;
    }

    /** Creates the pool that the actors of a workload share. */
    static ForkJoinPool newPool() {
        return new ForkJoinPool(
                Runtime.getRuntime().availableProcessors(),
                ForkJoinPool.defaultForkJoinWorkerThreadFactory,
                (thread, failure) -> failure.printStackTrace(),
                true);
    }

    /** Handles a message. Never called concurrently. */
    abstract void receive(M message);

    /** Sends a message. Thread-safe. */
    final void tell(M message) {
        var node = new Node<>(message);
        @SuppressWarnings("unchecked")
        var before = (Node<M>) NEWEST.getAndSet(this, node);
        NEXT.setRelease(before, node);
        if (scheduled == 0 && SCHEDULED.compareAndSet(this, 0, 1)) {
            pool.execute(this);
        }
    }

    /** Discards all messages after the current one. Must be called from {@link #receive}. */
    final void stop() {
        stopped = true;
    }

    @Override
    public final void run() {
        for (int i = 0; i < BATCH; i++) {
            @SuppressWarnings("unchecked")
            var node = (Node<M>) NEXT.getAcquire(handled);
            if (node == null) {
                break;
            }
            handled = node;
            var message = node.take();
            if (!stopped) {
                receive(message);
            }
        }
        var last = handled;
        scheduled = 0;
        if (newest != last && SCHEDULED.compareAndSet(this, 0, 1)) {
            var _ = pool.externalSubmit(ForkJoinTask.adapt(this));
        }
    }

    private static final class Node<M> {
        private @Nullable M message;

        @SuppressWarnings("unused") // accessed through NEXT
        private volatile @Nullable Node<M> next;

        Node(@Nullable M message) {
            this.message = message;
        }

        @SuppressWarnings("NullAway") // only the initial node has no message, and it is never taken
        M take() {
            var taken = message;
            message = null;
            return taken;
        }
    }
}
