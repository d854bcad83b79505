package dev.casty.runtime.durable.transaction;

import dev.casty.runtime.actor.send.SendingActor;
import dev.casty.runtime.actor.turn.CurrentWay;
import dev.casty.runtime.dispatch.Runner;
import dev.casty.runtime.durable.transaction.StartQueue.Ticket;
import dev.casty.runtime.durable.transaction.StepResult.Failed;
import dev.casty.runtime.durable.transaction.StepResult.Kind;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Takes one attempt of a transaction through the {@link StartQueue} when it needs its first hold. Confined to the caller's thread. */
final class Entrance {
    private final Transactions transactions;
    private final List<String> paths;
    private final boolean queuesForAll;
    private final long deadlineNanos;
    private final long timeoutNanos;
    private @Nullable Ticket ticket;

    /**
     * Creates the entrance of an attempt that begins now.
     *
     * @param queuesForAll whether to wait even for a busy participant that the block may never ask
     */
    Entrance(Transactions transactions, List<String> paths, boolean queuesForAll, long deadlineNanos) {
        this.transactions = transactions;
        this.paths = paths;
        this.queuesForAll = queuesForAll;
        this.deadlineNanos = deadlineNanos;
        timeoutNanos = deadlineNanos - transactions.holds().waits.nanoTime();
    }

    /** Whether a failure of the current thread's transaction would cost a handler one of its attempts. */
    static boolean isForRetriedHandler() {
        return CurrentWay.get().isRetried()
                || Runner.currentTask() instanceof SendingActor actor && actor.receivedMark() != null;
    }

    /** Requests the hold of a participant, once the transaction may start. Blocks. */
    StepResult acquire(String path, Supplier<StepResult> request) {
        var queue = transactions.starts;
        boolean isFirst = ticket == null;
        if (ticket == null) {
            ticket = queue.arrive(
                    queuesForAll || queue.isOverloaded() ? paths : List.of(path), deadlineNanos, isForRetriedHandler());
        }
        if (!transactions.holds().waits.await(ticket.start, deadlineNanos) || isFirst && !awaitLease()) {
            return Thread.currentThread().isInterrupted()
                    ? new Failed(Kind.PERMANENT, "the thread was interrupted while it waited for " + path, null)
                    : new Failed(
                            Kind.TEMPORARY,
                            "it could not start before its timeout, because this node or one of " + paths
                                    + " is overloaded or unavailable",
                            null);
        }
        queue.acquiring(ticket, path, 1);
        try {
            return request.get();
        } finally {
            queue.acquiring(ticket, path, -1);
        }
    }

    private boolean awaitLease() {
        var tenure = transactions.tenure;
        if (tenure == null) {
            return true;
        }
        var admitted = new CompletableFuture<Boolean>();
        tenure.requestAll(this, paths, () -> admitted.complete(true));
        return transactions.holds().waits.await(admitted, deadlineNanos);
    }

    void leave(boolean isCommitted) {
        if (transactions.tenure != null) {
            transactions.tenure.forget(this);
        }
        if (ticket != null) {
            transactions.starts.leave(ticket, timeoutNanos, isCommitted);
        }
    }
}
