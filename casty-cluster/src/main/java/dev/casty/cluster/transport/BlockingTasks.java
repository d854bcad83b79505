package dev.casty.cluster.transport;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionHandler;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Creates small thread pools for blocking work that must stay off the event loop. They use platform threads, because a
 * DNS lookup would pin one of the carrier threads that the actors run on.
 */
public final class BlockingTasks {
    private static final int KEEP_ALIVE_SECONDS = 5;

    private BlockingTasks() {}

    /** Creates a pool with an unbounded queue, for callers that each submit one task at a time. */
    public static ExecutorService of(String name, int threads) {
        return create(name, threads, new LinkedBlockingQueue<>(), new ThreadPoolExecutor.DiscardPolicy());
    }

    /** Creates a pool that throws when a task is submitted while its queue is full. */
    public static ExecutorService bounded(String name, int threads, int queue) {
        return create(name, threads, new ArrayBlockingQueue<>(queue), new ThreadPoolExecutor.AbortPolicy());
    }

    private static ExecutorService create(
            String name, int size, BlockingQueue<Runnable> queue, RejectedExecutionHandler onRejection) {
        var threads = Thread.ofPlatform().name(name).daemon().factory();
        var pool =
                new ThreadPoolExecutor(size, size, KEEP_ALIVE_SECONDS, TimeUnit.SECONDS, queue, threads, onRejection);
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }
}
