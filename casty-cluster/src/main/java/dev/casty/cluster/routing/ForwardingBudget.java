package dev.casty.cluster.routing;

import java.util.concurrent.atomic.AtomicLong;

/** Bounds the size of the messages from other nodes that wait in all routes of a node together. Thread-safe. */
public final class ForwardingBudget {
    /** Further messages are rejected. */
    static final long MAX_BYTES = 128 * 1024 * 1024;
    /** Above this size, other nodes are asked to keep their messages until the actor is running. */
    private static final long TIGHT_BYTES = 16 * 1024 * 1024;

    private final AtomicLong used = new AtomicLong();

    /** Returns false if the message doesn't fit. A single message always does. */
    boolean reserve(long bytes) {
        long before = used.getAndAdd(bytes);
        if (before > 0 && before + bytes > MAX_BYTES) {
            release(bytes);
            return false;
        }
        return true;
    }

    void release(long bytes) {
        used.addAndGet(-bytes);
    }

    /** Returns whether other nodes should stop sending to actors that have yet to be activated. */
    public boolean isTight() {
        return used.get() > TIGHT_BYTES;
    }
}
