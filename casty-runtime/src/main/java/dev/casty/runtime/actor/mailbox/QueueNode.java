package dev.casty.runtime.actor.mailbox;

import org.jspecify.annotations.Nullable;

/** A node of a {@link LinkedQueue}. */
public class QueueNode {
    /** Null once the message has been handled. */
    @Nullable
    Object message;

    volatile @Nullable QueueNode next;

    QueueNode(@Nullable Object message) {
        this.message = message;
    }
}
