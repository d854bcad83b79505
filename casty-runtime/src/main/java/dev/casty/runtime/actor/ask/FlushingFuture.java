package dev.casty.runtime.actor.ask;

import dev.casty.runtime.actor.host.EffectHolder;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * A future that releases the calling actor's held-back messages before it blocks. A durable actor normally sends
 * nothing until its handler returns, so a handler that joined this future would otherwise wait for the reply to a
 * request that it has not sent yet.
 */
class FlushingFuture<T extends @Nullable Object> extends CompletableFuture<T> {
    @Override
    public <U extends @Nullable Object> CompletableFuture<U> newIncompleteFuture() {
        return new FlushingFuture<>();
    }

    @Override
    public T join() {
        var holder = flushEffects();
        try {
            beforeWait();
            return super.join();
        } finally {
            resumeHolding(holder);
        }
    }

    @Override
    public T get() throws InterruptedException, ExecutionException {
        var holder = flushEffects();
        try {
            beforeWait();
            return super.get();
        } finally {
            resumeHolding(holder);
        }
    }

    @Override
    public T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
        var holder = flushEffects();
        try {
            return super.get(timeout, unit);
        } finally {
            resumeHolding(holder);
        }
    }

    /** Called before the current thread blocks without a timeout. */
    void beforeWait() {}

    private @Nullable EffectHolder flushEffects() {
        var holder = isDone() ? null : EffectHolder.current();
        if (holder != null) {
            holder.beforeBlocking();
        }
        return holder;
    }

    private static void resumeHolding(@Nullable EffectHolder holder) {
        if (holder != null) {
            holder.afterBlocking();
        }
    }
}
