package dev.casty.cluster.transport.netty;

import dev.casty.Cancellable;
import dev.casty.cluster.transport.Loop;
import io.netty.channel.EventLoop;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Adapts a Netty event loop to {@link Loop}. */
final class NettyLoop implements Loop {
    private static final Logger LOG = LoggerFactory.getLogger(NettyLoop.class);

    private final EventLoop loop;
    private final SuspendDetector suspension = SuspendDetector.ofThisMachine();

    NettyLoop(EventLoop loop) {
        this.loop = loop;
    }

    @Override
    public void execute(Runnable task) {
        tryExecute(() -> run(task));
    }

    /** Submits a task that must not throw. Returns false if the loop has ended, in which case the task won't run. */
    boolean tryExecute(Runnable task) {
        try {
            loop.execute(task);
            return true;
        } catch (RejectedExecutionException _) {
            return false;
        }
    }

    @Override
    public Cancellable schedule(long delayNanos, Runnable task) {
        try {
            var scheduled = loop.schedule(() -> run(task), delayNanos, TimeUnit.NANOSECONDS);
            return () -> scheduled.cancel(false);
        } catch (RejectedExecutionException _) {
            return () -> {};
        }
    }

    /** Logs failures, because Netty would swallow those of scheduled tasks. */
    private static void run(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException e) {
            LOG.error(
                    "A task on a node's event loop threw an exception; the loop keeps running."
                            + " Report this as a bug in Casty",
                    e);
        }
    }

    @Override
    public boolean isCurrent() {
        return loop.inEventLoop();
    }

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public long suspendedNanos() {
        return suspension.nanos();
    }
}
