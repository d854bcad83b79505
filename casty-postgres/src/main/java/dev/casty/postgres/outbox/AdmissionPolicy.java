package dev.casty.postgres.outbox;

import dev.casty.runtime.actor.delivery.DeliveryBacklog;

/**
 * Decides how much the relay takes for a receiver. Everything else waits in the table. Immutable.
 *
 * <p>All receivers share the relay's capacity, and one that is down never gives its part back. Fixed quotas would
 * therefore be used up by enough such receivers. Instead, each limit is a fraction of the capacity that is still free,
 * like the dynamic thresholds of a network switch:
 *
 * <ul>
 *   <li>An actor class may occupy three times what is free, which leaves room for the other classes when all actors of
 *       one class are failing.
 *   <li>A receiver without pending deliveries gets one message, if that needs at most a quarter of its class's room. So
 *       large messages are the first to wait, and can't crowd out small ones.
 *   <li>Further messages and dead letters must leave a quarter of the capacity to those first messages. Unless the
 *       relay is almost empty, a receiver also gets no more than it has confirmed, as in TCP's slow start, so that one
 *       that is down occupies a single message.
 * </ul>
 *
 * @param capacity the limit of the backlog's {@linkplain DeliveryBacklog#weight weight}
 */
record AdmissionPolicy(long capacity) {
    /** A pending message is held encoded and decoded, and a snapshot makes several copies of it. */
    private static final int HEAP_FRACTION = 16;

    /** Leaves room for a message of the maximum size. */
    private static final long MIN_CAPACITY = 4 << 20;

    /** The relay takes no rows while it encodes a snapshot. */
    private static final long MAX_CAPACITY = 64 << 20;

    /** Enough to keep a fast receiver busy while the next batch is transferred. */
    private static final long MAX_WINDOW = 1 << 20;

    static AdmissionPolicy forHeap(long bytes) {
        return new AdmissionPolicy(Math.clamp(bytes / HEAP_FRACTION, MIN_CAPACITY, MAX_CAPACITY));
    }

    /** Returns the weight that the relay can take now for the receiver of this row. */
    long allowance(DeliveryBacklog backlog, OldestRow next) {
        var channel = backlog.channel(next.receiver());
        long free = capacity - backlog.weight();
        long classRoom = (3 * free - backlog.weightOfClass(next.receiverType())) / 4;
        long share = Math.max(0, classRoom - capacity / 4) / 4 - channel.deadWeight();
        if (share < 0) {
            return 0;
        }
        long initialWindow = (capacity / 8 - backlog.weight()) / 2;
        long earnedWindow = Math.max(initialWindow, channel.confirmed() * next.weight());
        long window = Math.min(Math.min(share, MAX_WINDOW), earnedWindow);
        long first = channel.pendingWeight() == 0 && next.weight() <= classRoom / 4 ? next.weight() : 0;
        return Math.max(first, window - channel.pendingWeight());
    }

    /** Returns the weight that the relay's idle sequences may reach before it closes them. */
    long maxIdleWeight() {
        return capacity / 8;
    }
}
