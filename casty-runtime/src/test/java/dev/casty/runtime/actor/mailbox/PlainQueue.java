package dev.casty.runtime.actor.mailbox;

import org.jspecify.annotations.Nullable;

/** A minimal concrete queue. */
final class PlainQueue extends LinkedQueue {
    private @Nullable QueueNode head;

    /** Must be called by the consumer. */
    boolean isEmpty() {
        return peek() == null;
    }

    @Override
    protected @Nullable QueueNode head() {
        return head;
    }

    @Override
    protected void head(@Nullable QueueNode head) {
        this.head = head;
    }
}
