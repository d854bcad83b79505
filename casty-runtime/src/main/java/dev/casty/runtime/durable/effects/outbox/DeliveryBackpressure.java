package dev.casty.runtime.durable.effects.outbox;

import java.util.concurrent.TimeUnit;

/**
 * Decides when an actor with too many pending deliveries stops taking messages. It is a state machine without threads
 * or clocks.
 *
 * <p>An actor takes no messages while it has more than {@value #LIMIT} pending deliveries, or more than 16 MiB of them.
 * If none of them completes for a second, it processes the messages that are then in its mailbox, and from then on
 * takes messages whenever its backlog is smaller than it was at that point.
 *
 * <p>The second rule prevents deadlock. Actors that deliver to each other may form a cycle that spans nodes, so no node
 * can distinguish a cycle from a slow receiver.
 */
final class DeliveryBackpressure {
    static final int LIMIT = 10_000;
    static final long LIMIT_BYTES = 16 << 20;
    static final long STALL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private enum Stage {
        FREE,
        HOLDING,
        DRAINING_MAILBOX
    }

    private Stage stage = Stage.FREE;
    private int limit = LIMIT;
    private long lastProgressNanos;

    /** Returns a backlog as a number of deliveries, scaled up if its size is closer to the limit than its count is. */
    static int backlogOf(int deliveries, long bytes) {
        return Math.clamp(Math.ceilDiv(bytes * LIMIT, LIMIT_BYTES), deliveries, Integer.MAX_VALUE);
    }

    /** Whether {@link #update} can be skipped, which saves reading the clock for each delivery. */
    boolean canSkipUpdate(int pending) {
        return pending <= LIMIT && limit == LIMIT && stage == Stage.FREE;
    }

    void update(int pending, long nowNanos) {
        if (pending <= LIMIT) {
            limit = LIMIT;
        }
        if (stage == Stage.FREE && pending > limit) {
            stage = Stage.HOLDING;
            lastProgressNanos = nowNanos;
        } else if (stage == Stage.HOLDING && pending <= limit) {
            stage = Stage.FREE;
        }
    }

    boolean isHolding() {
        return stage == Stage.HOLDING;
    }

    /** Notes that a delivery has completed. */
    void progressed(long nowNanos) {
        lastProgressNanos = nowNanos;
    }

    /** Returns the time left until the mailbox has to be drained. */
    long nanosUntilStall(long nowNanos) {
        return lastProgressNanos + STALL_NANOS - nowNanos;
    }

    void beginDraining() {
        stage = Stage.DRAINING_MAILBOX;
    }

    void drained(int pending) {
        stage = Stage.FREE;
        limit = Math.max(LIMIT, pending - 1);
    }
}
