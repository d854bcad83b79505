package dev.casty.cluster.transport;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionHandler;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * A small thread pool for blocking work that must stay off the event loop. It uses platform threads, because a DNS
 * lookup would pin one of the carrier threads that the actors run on.
 */
public final class BlockingTasks implements Executor {
    private static final int KEEP_ALIVE_SECONDS = 5;

    private final ThreadPoolExecutor threads;

    private BlockingTasks(String name, int size, BlockingQueue<Runnable> queue, RejectedExecutionHandler onRejection) {
        threads = new ThreadPoolExecutor(
                size,
                size,
                KEEP_ALIVE_SECONDS,
                TimeUnit.SECONDS,
                queue,
                task -> {
                    var thread = new Thread(task, name);
                    thread.setDaemon(true);
                    return thread;
                },
                onRejection);
        threads.allowCoreThreadTimeOut(true);
    }

    /** Creates a pool with an unbounded queue, for callers that each submit one task at a time. */
    public static BlockingTasks of(String name, int threads) {
        return new BlockingTasks(name, threads, new LinkedBlockingQueue<>(), new ThreadPoolExecutor.DiscardPolicy());
    }

    /** Creates a pool that throws when a task is submitted while its queue is full. */
    public static BlockingTasks bounded(String name, int threads, int queue) {
        return new BlockingTasks(name, threads, new ArrayBlockingQueue<>(queue), new ThreadPoolExecutor.AbortPolicy());
    }

    @Override
    public void execute(Runnable task) {
        threads.execute(task);
    }

    public void close() {
        threads.shutdownNow();
    }
}
