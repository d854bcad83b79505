package dev.casty;

import java.util.Objects;

/**
 * The configuration of an actor's mailbox: its capacity and its overflow policy. Set it with
 * {@link ActorSpec#mailbox(Mailbox)}. The runtime's own messages, such as timer messages and {@code watch}
 * notifications, are never rejected or dropped. A full mailbox never loses a message that was sent with
 * {@link ActorContext#deliverTo} either, because the sender retries it.
 *
 * @since 0.1.0
 */
public sealed interface Mailbox {
    /**
     * A mailbox that is limited only by the heap; the default. A {@link SystemEvent.MailboxHighWater} event reports a
     * backlog of 10,000 messages or more.
     */
    record Unbounded() implements Mailbox {}

    /**
     * A mailbox with a fixed capacity.
     *
     * @param capacity the maximum number of queued messages; must be at least 1
     * @param whenFull the policy for a message that arrives when the mailbox is full
     */
    record Bounded(int capacity, WhenFull whenFull) implements Mailbox {
        public Bounded {
            if (capacity < 1) {
                throw new IllegalArgumentException("capacity must be at least 1, but was " + capacity);
            }
            Objects.requireNonNull(whenFull, "whenFull");
        }
    }

    /** The overflow policy of a bounded mailbox. */
    enum WhenFull {
        /** Rejects the new message with a {@link MailboxFullException}. */
        FAIL,
        /**
         * Drops the oldest queued message to make room for the new one. A dropped {@code send} becomes a dead letter,
         * and a dropped ask fails with a {@link MailboxFullException}.
         */
        DROP_OLDEST,
        /**
         * Blocks the sender until there is free capacity, even if the sender is on another node. If the actor stops,
         * the sender is released and its message becomes a dead letter. A sender that is interrupted while it waits, or
         * an actor that sends to its own full mailbox, gets a {@link MailboxFullException}.
         *
         * <p>Two actors with this policy that send to each other can deadlock, so use it only where messages flow in
         * one direction. Within one system, such a deadlock is detected, and an ask or a send in it fails.
         */
        BLOCK
    }

    /** Returns the configuration of an unbounded mailbox. */
    static Mailbox unbounded() {
        return new Unbounded();
    }

    /**
     * Returns the configuration of a mailbox that holds at most {@code capacity} messages.
     *
     * @throws IllegalArgumentException if {@code capacity} is less than 1
     */
    static Mailbox bounded(int capacity, WhenFull whenFull) {
        return new Bounded(capacity, whenFull);
    }
}
