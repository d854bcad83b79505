package dev.casty.runtime.durable.transaction;

import dev.casty.runtime.durable.transaction.StartQueue.Ticket;
import java.util.Comparator;
import java.util.NavigableSet;
import java.util.TreeSet;

/** The transactions of one node that use a resource, and those that wait to start because of it. Guarded by the {@link StartQueue}. */
final class Lane {
    private final int minLimit;
    private final NavigableSet<Ticket> byArrival = new TreeSet<>(Comparator.comparingLong(each -> each.number));
    private final NavigableSet<Ticket> ofRetriedHandlers = new TreeSet<>(byArrival.comparator());

    private int limit;
    private int running;
    private long newestStarted;

    /** One timeout after the latest transaction that has missed its own. */
    private long overloadedUntilNanos;

    /** The running transactions whose request to this participant is unanswered. */
    int acquiring;

    Lane(int minLimit, long nowNanos) {
        this.minLimit = minLimit;
        limit = minLimit;
        overloadedUntilNanos = nowNanos;
    }

    boolean isFull() {
        return running >= limit;
    }

    boolean hasWaiters() {
        return !byArrival.isEmpty();
    }

    boolean isUnused() {
        return running == 0 && !hasWaiters();
    }

    /** Whether a transaction has missed its turn here while it was waiting in another lane. */
    boolean owesTurnTo(Ticket ticket) {
        return ticket.number < newestStarted && !isOverloadedAt(ticket.deadlineNanos);
    }

    boolean isOverloadedAt(long nanos) {
        return overloadedUntilNanos - nanos > 0;
    }

    void markOverloaded(long untilNanos) {
        overloadedUntilNanos = isOverloadedAt(untilNanos) ? overloadedUntilNanos : untilNanos;
    }

    void add(Ticket ticket) {
        byArrival.add(ticket);
        if (ticket.isOfRetriedHandler) {
            ofRetriedHandlers.add(ticket);
        }
    }

    void remove(Ticket ticket) {
        byArrival.remove(ticket);
        ofRetriedHandlers.remove(ticket);
    }

    /** Under overload the oldest is about to time out, so the newest goes first, preferably one that would cost its handler an attempt. */
    Ticket takeNext() {
        var next = byArrival.getFirst();
        if (isOverloadedAt(next.deadlineNanos)) {
            next = (ofRetriedHandlers.isEmpty() ? byArrival : ofRetriedHandlers).getLast();
        }
        remove(next);
        return next;
    }

    void started(Ticket ticket) {
        running++;
        newestStarted = Math.max(newestStarted, ticket.number);
    }

    void ended() {
        limit = hasWaiters() ? limit : Math.max(minLimit, running);
        running--;
    }

    /** Lets this many more transactions start or, if that is 0, lowers the limit. */
    void adapt(int extra) {
        limit = Math.max(minLimit, extra > 0 ? running + extra : limit - limit / 5);
    }
}
