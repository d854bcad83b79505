package dev.casty.runtime.dispatch;

import org.jspecify.annotations.Nullable;

/**
 * A unit of work for a dispatcher, usually an actor with queued messages. The task itself ensures that it is never
 * submitted twice at the same time.
 */
public interface Task {
    /** Handles a batch of messages. Throws only errors of the virtual machine. */
    void run();

    /** Like {@link #run()}, but saves the lookup of the current runner. */
    default void run(Runner runner) {
        run();
    }

    /**
     * Returns the message being handled, or null between messages, in hooks, or if unknown. Any thread may call this,
     * so the result may be stale.
     */
    default @Nullable Object current() {
        return null;
    }

    /** Returns the name of a message from {@link #current()}, for a log line. */
    default String nameOf(Object message) {
        return message.getClass().getName();
    }

    /** Called once per second while the same handler keeps running. Runs on another thread, and must not block. */
    default void onLongRun(long nanos) {}
}
