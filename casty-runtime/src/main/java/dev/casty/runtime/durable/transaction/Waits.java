package dev.casty.runtime.durable.transaction;

import dev.casty.runtime.actor.host.Platform;
import dev.casty.runtime.dispatch.WakeUpBatch;
import dev.casty.runtime.time.Expiring;
import java.util.concurrent.CompletableFuture;

/** Blocks through the dispatcher, so that a worker is replaced and time passes in a simulation. Thread-safe. */
record Waits(Platform platform) {
    long nanoTime() {
        return platform.clock().nanoTime();
    }

    /** Returns whether a future is complete, which it may not be if the deadline has passed or the thread is interrupted. */
    boolean await(CompletableFuture<?> future, long deadlineNanos) {
        if (future.isDone()) {
            return true;
        }
        var thread = Thread.currentThread();
        Runnable wakeUp = () -> platform.dispatcher().unpark(thread);
        var _ = future.whenComplete((result, failure) -> WakeUpBatch.wake(wakeUp));
        var timeout = new Timeout(deadlineNanos - nanoTime(), wakeUp);
        if (thread.isVirtual()) {
            // A timed park would make the JDK wake a timer thread, which costs more than a step.
            platform.scheduler().expire(timeout);
        }
        for (long left = timeout.nanos;
                left > 0 && !future.isDone() && !thread.isInterrupted();
                left = deadlineNanos - nanoTime()) {
            platform.dispatcher().park(thread.isVirtual() ? Long.MAX_VALUE : left);
        }
        timeout.slots.clear(timeout.index);
        return future.isDone();
    }

    private static final class Timeout implements Expiring {
        private final long nanos;
        private final Runnable wakeUp;
        private Slots slots = _ -> {};
        private int index;

        Timeout(long nanos, Runnable wakeUp) {
            this.nanos = nanos;
            this.wakeUp = wakeUp;
        }

        @Override
        public long timeoutNanos() {
            return nanos;
        }

        @Override
        public void registeredAt(Slots owner, int slot) {
            slots = owner;
            index = slot;
        }

        @Override
        public void expire() {
            wakeUp.run();
        }
    }
}
