package dev.casty.runtime.durable.effects.limit;

import dev.casty.runtime.actor.delivery.QueueTicket;
import dev.casty.runtime.time.RateLimit;
import dev.casty.spi.LimitSettings;
import java.time.Duration;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides which deliveries wait for a limit in memory, and issues tickets to the others. It only counts the parked
 * deliveries, and remembers none of them. Not thread-safe.
 *
 * <p>A ticket's turn is the number of parked deliveries times the interval between two permits, so the deliveries
 * return in order and as fast as the queue drains. That estimate can be far too late, as after an outage or when the
 * limit is raised. A delivery with a distant turn therefore also checks in at doubling intervals, and is admitted early
 * if the queue is running dry. If the estimate is too early, the delivery is parked again. That work slows the queue
 * down and would cause more of the same, so beyond a small rate, each such delivery at least doubles its wait.
 */
final class Backlog {
    // The bounds of the capacity, which is the number of places in memory that are filled before any delivery is
    // parked.
    private static final int MIN_CAPACITY = 400;
    private static final int MAX_CAPACITY = 10_000;

    /** The heap that a small waiting sender takes. */
    private static final int HEAP_BYTES_PER_PLACE = 10 << 10;

    /** A sender takes one further place for each this many bytes of its stored state. */
    private static final int BYTES_PER_PLACE = 4 << 10;

    // Limit the check-ins to between 25 and 100 a second, however long the backlog is.
    private static final long MIN_CHECK_GAP_MILLIS = 10;
    private static final long MAX_CHECK_GAP_MILLIS = 40;

    private static final long MIN_CHECK_MILLIS = TimeUnit.SECONDS.toMillis(10);
    private static final long MAX_CHECK_MILLIS = TimeUnit.HOURS.toMillis(1);

    /** Covers the skew between two nodes' clocks. */
    private static final long TOLERANCE_MILLIS = 500;

    /** A delivery that is this late has been dropped, or its receiver has moved to another node. */
    private static final long OVERDUE_MILLIS = TimeUnit.MINUTES.toMillis(2);

    private final long issuer;
    private final LongSupplier heapBytes;

    /** The number of parked deliveries by the second of their wake time. */
    private final NavigableMap<Long, Integer> bySecond = new TreeMap<>();

    /** The deliveries that may find the queue full at their turn without having to back off. */
    private final RateLimit misses = new RateLimit(250, Duration.ofSeconds(10));

    private long parked;
    private long lastCheckMillis;
    private long incompleteUntilMillis = Long.MIN_VALUE;

    /** {@code heapBytes} supplies the share of the heap that the senders in memory may take. */
    Backlog(long issuer, LongSupplier heapBytes) {
        this.issuer = issuer;
        this.heapBytes = heapBytes;
    }

    static int placesOf(long senderBytes) {
        return (int) Math.min(1 + senderBytes / BYTES_PER_PLACE, MAX_CAPACITY);
    }

    /**
     * Returns the ticket with which a delivery is parked, or null if it may wait in memory.
     *
     * @param load the places that are taken by deliveries that could have been parked
     * @param intervalMillis the expected time between two permits
     */
    @Nullable
    QueueTicket arrive(QueueTicket presented, long load, LimitSettings limit, double intervalMillis, long now) {
        leave(presented, now);
        boolean isDue = presented.isIssued() && presented.turnMillis() <= now + TOLERANCE_MILLIS;
        if (load < maxLoadFor(presented, isDue)) {
            return null;
        }
        boolean isUnchanged = presented.issuer() == issuer && presented.wakeMillis() > now + TOLERANCE_MILLIS;
        var ticket = isUnchanged ? presented : issue(presented, isDue, limit, intervalMillis, now);
        bySecond.merge(ticket.wakeMillis() / 1_000, 1, Integer::sum);
        parked++;
        return ticket;
    }

    /** A delivery whose turn has come may exceed the capacity. Others overtake a backlog only if the queue runs dry. */
    private int maxLoadFor(QueueTicket presented, boolean isDue) {
        int capacity = Math.clamp(heapBytes.getAsLong() / HEAP_BYTES_PER_PLACE, MIN_CAPACITY, MAX_CAPACITY);
        if (isDue) {
            return capacity + MIN_CAPACITY;
        }
        return parked == 0 && !presented.isIssued() ? capacity : capacity / 4;
    }

    private QueueTicket issue(
            QueueTicket presented, boolean isDue, LimitSettings limit, double intervalMillis, long now) {
        long turn = now + (long) Math.min((parked + 1) * intervalMillis, Long.MAX_VALUE / 2.0);
        if (isDue && misses.take(TimeUnit.MILLISECONDS.toNanos(now)) < 0) {
            // The planned wait, unlike the actual one, doesn't include a downtime.
            turn = Math.max(turn, now + Math.min(presented.turnMillis() - presented.sinceMillis(), MAX_CHECK_MILLIS));
        } else if (!isDue && presented.isIssued()) {
            turn = isComplete(now) ? Math.min(turn, presented.turnMillis()) : presented.turnMillis();
        }
        long since = presented.isIssued() ? presented.sinceMillis() : now;
        long gap = Math.clamp((long) Throughput.shortestMillis(limit), MIN_CHECK_GAP_MILLIS, MAX_CHECK_GAP_MILLIS);
        long slot = Math.max(lastCheckMillis, now) + gap;
        long check = slot + Math.clamp(now - since, MIN_CHECK_MILLIS, MAX_CHECK_MILLIS);
        if (check < turn) {
            lastCheckMillis = slot;
        }
        return new QueueTicket(issuer, since, turn, Math.min(turn, check));
    }

    /** Stops counting a delivery that has presented its ticket. */
    void leave(QueueTicket ticket, long now) {
        long second = ticket.wakeMillis() / 1_000;
        if (ticket.isIssued() && ticket.issuer() != issuer) {
            incompleteUntilMillis = now + MAX_CHECK_MILLIS;
        } else if (ticket.isIssued() && bySecond.containsKey(second)) {
            bySecond.computeIfPresent(second, (_, count) -> count == 1 ? null : count - 1);
            parked--;
        }
        removeOverdue(now);
    }

    long parked(long now) {
        removeOverdue(now);
        return parked;
    }

    /** Returns false if there are signs of parked deliveries that another process has counted, as after a restart. */
    boolean isComplete(long now) {
        return now > incompleteUntilMillis;
    }

    private void removeOverdue(long now) {
        while (!bySecond.isEmpty() && bySecond.firstKey() < (now - OVERDUE_MILLIS) / 1_000) {
            parked -= bySecond.pollFirstEntry().getValue();
        }
        if (parked == 0) {
            lastCheckMillis = 0;
        }
    }
}
