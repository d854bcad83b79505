package dev.casty.runtime.dispatch;

import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Schedules actors onto threads, and parks and unparks those threads. A task runs on one thread at a time. */
public interface Dispatcher {
    /** Submits a task. If called on a worker, the task may run ahead of queued tasks. */
    void execute(Task task);

    /** Submits a task behind the queued tasks. For a task that has used up its batch. */
    void executeLater(Task task);

    /** Returns the maximum number of messages that a task may handle in one batch. */
    int batchSize();

    /**
     * Blocks the current thread until {@link #unpark}, an interrupt or the timeout. Like
     * {@link java.util.concurrent.locks.LockSupport#parkNanos(long)}, it may also return spuriously. If the thread is a
     * worker, another worker takes over its tasks.
     *
     * @param nanos the timeout, or {@link Long#MAX_VALUE} for none. On a virtual thread, a timeout costs as much as ten
     *     messages, because the JDK wakes a timer thread for it
     */
    void park(long nanos);

    /**
     * Blocks on an ask's future as on any other future, without immediately replacing the worker.
     *
     * @param future the park blocker, which a thread dump shows
     */
    default void parkInFuture(Object future) {
        LockSupport.park(future);
    }

    /** Hints that a task is about to block, so that its worker is replaced within microseconds. Thread-safe. */
    default void expectBlocking() {}

    /** Ends a thread's current or next {@link #park} or {@link #parkInFuture}. */
    void unpark(Thread thread);

    /**
     * Passes the task that the current thread has just submitted to a free worker, and spins for the few microseconds
     * that it takes. Returns false if no worker is free or the task takes longer; the caller should then {@link #park}.
     */
    default boolean awaitBriefly(BooleanSupplier done) {
        return done.getAsBoolean();
    }

    /**
     * A snapshot of worker utilization.
     *
     * @param workers the number of tasks that can run in parallel
     * @param busy the number of tasks that are running
     * @param waiting the number of tasks that have started but are blocked
     */
    record Load(int workers, int busy, int waiting) {}

    /** Returns the current utilization. Thread-safe. */
    default Load load() {
        int running = running().size();
        return new Load(running, running, 0);
    }

    /** Returns the tasks that are currently running, including blocked ones. */
    List<Task> running();

    /** Returns the {@link #running} tasks with their threads and run times, for inspection. */
    default List<RunningTask> runningTasks() {
        return running().stream().map(each -> new RunningTask(each, null, 0)).toList();
    }

    /** Returns the running tasks that have called {@code System.exit}, and will therefore never finish. */
    default List<Task> exiting() {
        return List.of();
    }

    /** Interrupts the threads that are currently running a task. */
    void interruptRunning();

    /** Stops the workers once they have run out of work. */
    void shutdown();
}
