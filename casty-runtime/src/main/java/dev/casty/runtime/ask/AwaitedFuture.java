package dev.casty.runtime.ask;

import dev.casty.runtime.durable.EffectHolder;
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
class AwaitedFuture<T extends @Nullable Object> extends CompletableFuture<T> {
    @Override
    public <U extends @Nullable Object> CompletableFuture<U> newIncompleteFuture() {
        return new AwaitedFuture<>();
    }

    @Override
    public T join() {
        var holder = letOut();
        try {
            beforeWait();
            return super.join();
        } finally {
            comeBack(holder);
        }
    }

    @Override
    public T get() throws InterruptedException, ExecutionException {
        var holder = letOut();
        try {
            beforeWait();
            return super.get();
        } finally {
            comeBack(holder);
        }
    }

    @Override
    public T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
        var holder = letOut();
        try {
            return super.get(timeout, unit);
        } finally {
            comeBack(holder);
        }
    }

    /** Called before the current thread blocks without a timeout. */
    void beforeWait() {}

    private @Nullable EffectHolder letOut() {
        var holder = isDone() ? null : EffectHolder.current();
        if (holder != null) {
            holder.letOut();
        }
        return holder;
    }

    private static void comeBack(@Nullable EffectHolder holder) {
        if (holder != null) {
            holder.comeBack();
        }
    }
}
