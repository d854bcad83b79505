package dev.casty.cluster.sharding;

import java.util.concurrent.CompletableFuture;

/** Waits for a future in a way that the worker pool and the simulation both support. */
final class BlockingWait {
    private BlockingWait() {}

    /** Blocks until the future completes, the time is up or the thread is interrupted. Never blocks the event loop. */
    static void await(ShardContext context, CompletableFuture<?> future, long timeoutNanos) {
        if (context.loop().isCurrent()) {
            return;
        }
        var local = context.routing().local();
        var thread = Thread.currentThread();
        long deadline = local.nanoTime() + timeoutNanos;
        var _ = future.whenComplete((_, failure) -> local.unpark(thread));
        for (long left = timeoutNanos;
                left > 0 && !future.isDone() && !thread.isInterrupted();
                left = deadline - local.nanoTime()) {
            local.park(left);
        }
    }
}
