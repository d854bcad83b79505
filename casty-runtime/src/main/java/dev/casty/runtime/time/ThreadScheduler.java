package dev.casty.runtime.time;

import dev.casty.Cancellable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;

/**
 * The production scheduler. It uses one platform thread, so that timers fire on time even while handlers occupy every
 * core.
 */
public final class ThreadScheduler implements Scheduler {
    private final ScheduledThreadPoolExecutor executor;
    private final TimeoutSweeper sweeper = new TimeoutSweeper(System::nanoTime, this);
    private final CoalescingTimers coalescing = new CoalescingTimers(System::nanoTime, this, ThreadScheduler::run);

    /** Creates a scheduler whose thread is named after the system. */
    public ThreadScheduler(String system) {
        executor = new ScheduledThreadPoolExecutor(
                1, Thread.ofPlatform().daemon().name(system + "-timer").factory());
        // Most timeouts are cancelled long before they are due, because the reply arrives first.
        executor.setRemoveOnCancelPolicy(true);
        // Actors have no timers after shutdown, but pending asks must still time out.
        executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(true);
    }

    @Override
    public Cancellable schedule(long delayNanos, Runnable task) {
        var future = submit(delayNanos, () -> run(task));
        return () -> future.cancel(false);
    }

    @Override
    public Cancellable scheduleApproximately(long delayNanos, Runnable task) {
        return delayNanos < TimeoutSweeper.MIN_TIMEOUT_NANOS
                ? schedule(delayNanos, task)
                : coalescing.schedule(delayNanos, task);
    }

    @Override
    public void expire(Expiring expiring) {
        if (expiring.timeoutNanos() < TimeoutSweeper.MIN_TIMEOUT_NANOS) {
            Scheduler.super.expire(expiring);
        } else {
            sweeper.add(expiring);
        }
    }

    private Future<?> submit(long delayNanos, Runnable task) {
        try {
            return executor.schedule(task, delayNanos, TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException closed) {
            return CompletableFuture.runAsync(
                    task, CompletableFuture.delayedExecutor(delayNanos, TimeUnit.NANOSECONDS));
        }
    }

    private static void run(Runnable task) {
        try {
            task.run();
        } catch (Throwable e) {
            // The executor would otherwise hide the exception in a future that is never read.
            LoggerFactory.getLogger(ThreadScheduler.class)
                    .error(
                            "A timer's task failed; this is a bug in Casty,"
                                    + " which you should report. Other timers keep running",
                            e);
        }
    }

    @Override
    public void shutdown() {
        executor.shutdown();
    }
}
