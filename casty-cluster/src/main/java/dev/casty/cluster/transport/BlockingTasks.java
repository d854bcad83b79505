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
final class BlockingTasks implements Executor {
    private static final int KEEP_SECONDS = 5;

    private final ThreadPoolExecutor threads;

    private BlockingTasks(String name, int size, BlockingQueue<Runnable> waiting, RejectedExecutionHandler rest) {
        threads = new ThreadPoolExecutor(
                size,
                size,
                KEEP_SECONDS,
                TimeUnit.SECONDS,
                waiting,
                task -> {
                    var thread = new Thread(task, name);
                    thread.setDaemon(true);
                    return thread;
                },
                rest);
        threads.allowCoreThreadTimeOut(true);
    }

    /** Creates a pool with an unbounded queue, for callers that each submit one task at a time. */
    static BlockingTasks of(String name, int threads) {
        return new BlockingTasks(name, threads, new LinkedBlockingQueue<>(), new ThreadPoolExecutor.DiscardPolicy());
    }

    /** Creates a pool that throws when a task is submitted while its queue is full. */
    static BlockingTasks atMost(String name, int threads, int waiting) {
        return new BlockingTasks(
                name, threads, new ArrayBlockingQueue<>(waiting), new ThreadPoolExecutor.AbortPolicy());
    }

    @Override
    public void execute(Runnable task) {
        threads.execute(task);
    }

    void close() {
        threads.shutdownNow();
    }
}
