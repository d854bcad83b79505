package dev.casty.postgres.journal.queue;

/** An element of a {@link TaskQueue}. */
public interface QueuedTask {
    /** Returns the approximate memory that the task occupies while it waits, or zero if that is negligible. */
    default long bytes() {
        return 0;
    }
}
