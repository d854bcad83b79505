package dev.casty.runtime.durable.transaction;

import dev.casty.AskException;
import dev.casty.runtime.actor.ask.FutureAsk;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.actor.host.HostedPath;
import dev.casty.runtime.actor.send.SendingActor;
import dev.casty.runtime.actor.turn.CurrentWay;
import dev.casty.runtime.dispatch.Runner;
import dev.casty.runtime.durable.RequestLookups;
import dev.casty.runtime.durable.transaction.StartQueue.Ticket;
import dev.casty.runtime.durable.transaction.StepResult.Failed;
import dev.casty.runtime.durable.transaction.StepResult.Kind;
import dev.casty.spi.GeneratedRef;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Takes one attempt of a transaction through the {@link StartQueue} and the lookups of its id, when it needs its first hold. Confined to the caller's thread. */
final class Entrance {
    /** After this time, the request for the hold finds out why a participant doesn't answer. */
    private static final long MAX_LOOKUP_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final Transactions transactions;
    private final List<GeneratedRef> participants;
    private final String id;
    private final List<String> paths;
    private final long deadlineNanos;
    private final long timeoutNanos;
    private @Nullable Ticket ticket;

    /** Creates the entrance of an attempt that begins now. */
    Entrance(Transactions transactions, List<GeneratedRef> participants, String id, long deadlineNanos) {
        this.transactions = transactions;
        this.participants = participants;
        this.id = id;
        paths = participants.stream().map(GeneratedRef::path).toList();
        this.deadlineNanos = deadlineNanos;
        timeoutNanos = deadlineNanos - transactions.holds().waits.nanoTime();
    }

    /** Whether a failure of the current thread's transaction would cost a handler one of its attempts. */
    static boolean isForRetriedHandler() {
        return CurrentWay.get().isRetried()
                || (Runner.currentTask() instanceof SendingActor actor && actor.receivedMark() != null);
    }

    /** Requests the hold of a participant, once the transaction may start and has looked its id up. Blocks. */
    StepResult acquire(String path, boolean isForQuery, Supplier<StepResult> request) {
        var queue = transactions.starts;
        boolean isFirst = ticket == null;
        if (ticket == null) {
            ticket = queue.arrive(paths, deadlineNanos, isForRetriedHandler());
        }
        if (!transactions.holds().waits.await(ticket.start, deadlineNanos) || (isFirst && !awaitLease())) {
            return Thread.currentThread().isInterrupted()
                    ? new Failed(Kind.PERMANENT, "the thread was interrupted while it waited for " + path, null)
                    : new Failed(
                            Kind.TEMPORARY,
                            "it could not start before its timeout, because this node or one of " + paths
                                    + " is overloaded or unavailable",
                            null);
        }
        if (isFirst && !id.isEmpty() && transactions.hasRequestTable()) {
            lookUpId(isForQuery);
        }
        queue.acquiring(path, 1);
        try {
            return request.get();
        } finally {
            queue.acquiring(path, -1);
        }
    }

    /** A request would start its participant, which a query must not do. That participant looks the id up under its hold instead. */
    private void lookUpId(boolean isForQuery) {
        var waits = transactions.holds().waits;
        long now = waits.nanoTime();
        long nanosLeft = Math.max(1, deadlineNanos - now);
        var lookups = new ArrayList<CompletableFuture<?>>();
        var requested = new ArrayList<String>();
        for (int at = 0; at < participants.size(); at++) {
            var participant = (ActorEndpoint) participants.get(at).target();
            var direct = startDirectly(participant);
            if (direct != null) {
                lookups.add(direct);
            } else if (!isForQuery) {
                lookups.add(request(participant, nanosLeft));
                requested.add(paths.get(at));
            }
        }
        // Otherwise a participant that doesn't answer would seem to have room for more transactions.
        requested.forEach(each -> transactions.starts.acquiring(each, 1));
        waits.await(
                CompletableFuture.allOf(lookups.toArray(CompletableFuture<?>[]::new)),
                now + Math.min(MAX_LOOKUP_NANOS, nanosLeft / 4));
        requested.forEach(each -> transactions.starts.acquiring(each, -1));
    }

    /** Returns null unless the participant is running in this process. */
    private @Nullable CompletableFuture<?> startDirectly(ActorEndpoint participant) {
        var lookups = participant instanceof HostedPath local
                        && local.resolve() instanceof SendingActor cell
                        && cell.durability() instanceof RequestLookups.Source actor
                ? actor.lookupsIfRunning()
                : null;
        return lookups == null ? null : lookups.startAhead(id);
    }

    private CompletableFuture<?> request(ActorEndpoint participant, long timeoutNanos) {
        var system = transactions.holds().system;
        var ask = FutureAsk.of(new LookupRequest(id), participant, system);
        var done = new CompletableFuture<Boolean>();
        ((FutureAsk.Reply) ask.future()).continueWith((reply, failure) -> done.complete(true));
        ask.timeOutAfter(Duration.ofNanos(timeoutNanos), system.scheduler());
        try {
            participant.deliver(ask);
        } catch (AskException refused) {
            ask.fail(() -> refused);
        }
        return done;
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
