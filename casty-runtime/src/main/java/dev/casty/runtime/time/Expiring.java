package dev.casty.runtime.time;

/** An operation with a timeout, such as an ask. It usually completes long before it would expire. */
public interface Expiring {
    /** Returns the timeout, counted from the call of {@link Scheduler#expire}. */
    long timeoutNanos();

    /**
     * Receives the slot to clear when the operation completes. Called once, before {@link Scheduler#expire} returns.
     *
     * @param index less than {@link Slots#SIZE}
     */
    void registeredAt(Slots slots, int index);

    /** Called at most once, on the scheduler's thread, after the timeout. Must be short and must not block. */
    void expire();

    /** The slots in which a scheduler tracks timeouts. */
    interface Slots {
        int SIZE = 256;

        /** Cancels the timeout in a slot. Thread-safe and idempotent. */
        void clear(int index);
    }
}
