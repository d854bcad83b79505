package dev.casty.postgres.journal.queue;

/** An element of a {@link TaskQueue}. */
public interface QueuedTask {
    /** Returns the approximate memory that the task occupies while it waits. */
    long bytes();
}
