package dev.casty.runtime.durable.transaction;

import dev.casty.runtime.actor.host.Platform;
import java.util.concurrent.CompletableFuture;

/** Blocks through the dispatcher, so that a worker is replaced and time passes in a simulation. Thread-safe. */
record Waits(Platform platform) {
    long nanoTime() {
        return platform.clock().nanoTime();
    }

    /** Returns whether a future is complete, which it may not be if the deadline has passed or the thread is interrupted. */
    boolean await(CompletableFuture<?> future, long deadlineNanos) {
        if (!future.isDone()) {
            var thread = Thread.currentThread();
            var unused = future.whenComplete(
                    (result, failure) -> platform.dispatcher().unpark(thread));
            for (long left = deadlineNanos - nanoTime();
                    left > 0 && !future.isDone() && !thread.isInterrupted();
                    left = deadlineNanos - nanoTime()) {
                platform.dispatcher().park(left);
            }
        }
        return future.isDone();
    }
}
