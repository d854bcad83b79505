package dev.casty.runtime.durable.transaction;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Makes a node's excess transactions wait before their first hold. A transaction that waits there keeps no actor from its work,
 * and has wasted nothing if it times out. Thread-safe.
 *
 * <p>A transaction starts when there is room in the {@link Lane} of each participant, and in that of the node. It takes all of
 * these places at once. A lane's limit grows while its resource has capacity, so slow blocks and handlers, or transactions that
 * wait out a failover, don't hold up the others. The queue only delays: it fails no transaction before its timeout.
 */
final class StartQueue {
    private static final int MIN_PER_PARTICIPANT = 4;
    private static final int MIN_PER_NODE = 64;
    private static final long ADAPT_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    /** The workers count as saturated if a task has to wait this long. */
    private static final long SATURATED_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    /** A transaction is slow if it runs for more than this fraction of its timeout. */
    private static final int SLOW_FRACTION = 8;

    private final Waits waits;
    private final Lane node;
    private final Map<String, Lane> byParticipant = new HashMap<>();
    private long arrivals;
    private boolean isAdapting;
    private boolean wasLastCommitSlow;

    /** One attempt of a transaction, from its arrival until it leaves. */
    static final class Ticket {
        final long number;
        final long deadlineNanos;
        final boolean isOfRetriedHandler;
        final CompletableFuture<Boolean> start = new CompletableFuture<>();

        private final List<String> paths;
        private @Nullable Lane waitsIn;
        private long startNanos;

        private Ticket(long number, List<String> paths, long deadlineNanos, boolean isOfRetriedHandler) {
            this.number = number;
            this.paths = paths;
            this.deadlineNanos = deadlineNanos;
            this.isOfRetriedHandler = isOfRetriedHandler;
        }
    }

    StartQueue(Waits waits) {
        this.waits = waits;
        node = new Lane(MIN_PER_NODE, waits.nanoTime());
    }

    /** Whether a transaction has recently timed out. */
    private boolean isOverloaded() {
        return node.isOverloadedAt(waits.nanoTime());
    }

    /** The ticket must {@link #leave}, whether or not it starts. */
    synchronized Ticket arrive(List<String> paths, long deadlineNanos, boolean isOfRetriedHandler) {
        var ticket = new Ticket(++arrivals, paths, deadlineNanos, isOfRetriedHandler);
        startOrQueue(ticket);
        return ticket;
    }

    synchronized void leave(Ticket ticket, long timeoutNanos, boolean isCommitted) {
        var lanes = ticket.waitsIn == null ? lanesOf(ticket) : List.of(ticket.waitsIn);
        long now = waits.nanoTime();
        if (now - ticket.deadlineNanos >= 0) {
            lanes.forEach(each -> each.markOverloaded(now + timeoutNanos));
        }
        if (ticket.waitsIn != null) {
            ticket.waitsIn.remove(ticket);
            return;
        }
        if (isCommitted) {
            wasLastCommitSlow = now - ticket.startNanos > timeoutNanos / SLOW_FRACTION;
        }
        lanes.forEach(Lane::ended);
        lanes.forEach(this::advance);
        ticket.paths.forEach(
                each -> byParticipant.computeIfPresent(each, (path, lane) -> lane.isUnused() ? null : lane));
    }

    /** Counts the beginning (1) or the end (-1) of a running transaction's request for a hold or a lookup. */
    synchronized void acquiring(String path, int change) {
        laneOf(path).acquiring += change;
    }

    private void startOrQueue(Ticket ticket) {
        ticket.waitsIn = obstacleOf(ticket);
        if (ticket.waitsIn == null) {
            lanesOf(ticket).forEach(each -> each.started(ticket));
            ticket.startNanos = waits.nanoTime();
            ticket.start.complete(true);
        } else {
            ticket.waitsIn.add(ticket);
            adaptSoon();
        }
    }

    /** Several busy participants may never have room at the same time, so a transaction waits for each only until its turn. */
    private @Nullable Lane obstacleOf(Ticket ticket) {
        for (var each : ticket.paths) {
            var lane = byParticipant.get(each);
            if (lane != null && lane.isFull() && !lane.owesTurnTo(ticket)) {
                return lane;
            }
        }
        return node.isFull() ? node : null;
    }

    private void advance(Lane lane) {
        while (!lane.isFull() && lane.hasWaiters()) {
            startOrQueue(lane.takeNext());
        }
    }

    private List<Lane> lanesOf(Ticket ticket) {
        var lanes = new ArrayList<Lane>();
        ticket.paths.forEach(each -> lanes.add(laneOf(each)));
        lanes.add(node);
        return lanes;
    }

    private Lane laneOf(String path) {
        return byParticipant.computeIfAbsent(path, _ -> new Lane(MIN_PER_PARTICIPANT, waits.nanoTime()));
    }

    private void adaptSoon() {
        if (!isAdapting) {
            isAdapting = true;
            waits.platform().scheduler().schedule(ADAPT_NANOS, () -> {
                long submitted = waits.nanoTime();
                waits.platform().dispatcher().execute(() -> adapt(waits.nanoTime() - submitted < SATURATED_NANOS));
            });
        }
    }

    private synchronized void adapt(boolean hasFreeWorkers) {
        var congested = byParticipant.values().stream().filter(Lane::hasWaiters).toList();
        node.adapt(hasFreeWorkers ? extraOfNode() : 0);
        advance(node);
        for (var each : congested) {
            each.adapt(each.acquiring == 0 && !node.isFull() ? MIN_PER_PARTICIPANT : 0);
            advance(each);
        }
        isAdapting = false;
        if (node.hasWaiters() || byParticipant.values().stream().anyMatch(Lane::hasWaiters)) {
            adaptSoon();
        }
    }

    /** If transactions time out although workers are free, the bottleneck is elsewhere, and only their latency shows it. */
    private int extraOfNode() {
        if (!isOverloaded()) {
            return MIN_PER_NODE / 2;
        }
        return wasLastCommitSlow ? 0 : 1;
    }
}
