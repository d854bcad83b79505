package dev.casty.runtime.actor.ask;

import dev.casty.runtime.actor.host.EffectHolder;
import dev.casty.runtime.actor.host.WaitEdge;
import dev.casty.runtime.dispatch.Runner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The future of an ask, or a stage derived from it. Before an actor blocks on it, it releases that actor's held-back
 * messages and publishes the wait for deadlock detection. A durable actor normally sends nothing until its handler
 * returns, so a handler that joined this future would otherwise wait for the reply to a request that it has not sent yet.
 */
abstract class AskFuture<T extends @Nullable Object> extends CompletableFuture<T> {
    /** Returns the ask without whose outcome this future can't complete, or null if none is known. */
    abstract @Nullable FutureAsk source();

    @Override
    public <U extends @Nullable Object> CompletableFuture<U> newIncompleteFuture() {
        return new Derived<>(source());
    }

    private static final class Derived<T extends @Nullable Object> extends AskFuture<T> {
        private @Nullable FutureAsk source;

        Derived(@Nullable FutureAsk source) {
            this.source = source;
        }

        @Override
        @Nullable
        FutureAsk source() {
            // A long chain of stages must not pass on, and thereby retain, an ask that has ended.
            return source == null || source.isDone() ? null : source;
        }
    }

    // ---- waiting

    @Override
    public T join() {
        var blocked = block(Long.MAX_VALUE);
        try {
            beforeWait();
            return super.join();
        } finally {
            unblock(blocked);
        }
    }

    @Override
    public T get() throws InterruptedException, ExecutionException {
        var blocked = block(Long.MAX_VALUE);
        try {
            beforeWait();
            return super.get();
        } finally {
            unblock(blocked);
        }
    }

    @Override
    public T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
        var blocked = block(unit.toNanos(timeout));
        try {
            return super.get(timeout, unit);
        } finally {
            unblock(blocked);
        }
    }

    /** Called before the current thread blocks without a timeout. */
    void beforeWait() {}

    /** The changes to undo when an actor's wait has ended. */
    private record Blocked(
            WaitingActor actor,
            @Nullable WaitEdge previous,
            @Nullable EffectHolder holder) {}

    /** Prepares the current actor for a wait. Returns null if there is no such actor, or no need to wait. */
    private @Nullable Blocked block(long limitNanos) {
        if (isDone() || !(Runner.currentTask() instanceof WaitingActor actor)) {
            return null;
        }
        var holder = EffectHolder.current();
        if (holder != null) {
            holder.beforeBlocking();
        }
        var ask = source();
        if (ask == null) {
            return new Blocked(actor, actor.currentWait(), holder);
        }
        var wait = new AskWait(actor, ask, ask.hasShorterLimit() || limitNanos < ask.timeoutNanos());
        var blocked = new Blocked(actor, actor.beginWait(wait), holder);
        LocalDeadlockDetector.breakCycles(wait);
        return blocked;
    }

    private static void unblock(@Nullable Blocked blocked) {
        if (blocked != null) {
            blocked.actor().endWait(blocked.previous());
            var holder = blocked.holder();
            if (holder != null) {
                holder.afterBlocking();
            }
        }
    }

    // ---- stages that can complete without the ask

    @Override
    public CompletableFuture<T> orTimeout(long timeout, TimeUnit unit) {
        limitWait(timeout, unit);
        return super.orTimeout(timeout, unit);
    }

    @Override
    public CompletableFuture<T> completeOnTimeout(T value, long timeout, TimeUnit unit) {
        limitWait(timeout, unit);
        return super.completeOnTimeout(value, timeout, unit);
    }

    private void limitWait(long timeout, TimeUnit unit) {
        var ask = source();
        if (ask != null && unit.toNanos(timeout) < ask.timeoutNanos()) {
            ask.markShorterLimit();
        }
    }

    @Override
    public <U extends @Nullable Object> CompletableFuture<U> applyToEither(
            CompletionStage<? extends T> other, Function<? super T, U> action) {
        return withoutSource(super.applyToEither(other, action));
    }

    @Override
    public <U extends @Nullable Object> CompletableFuture<U> applyToEitherAsync(
            CompletionStage<? extends T> other, Function<? super T, U> action) {
        return withoutSource(super.applyToEitherAsync(other, action));
    }

    @Override
    public <U extends @Nullable Object> CompletableFuture<U> applyToEitherAsync(
            CompletionStage<? extends T> other, Function<? super T, U> action, Executor executor) {
        return withoutSource(super.applyToEitherAsync(other, action, executor));
    }

    @Override
    public CompletableFuture<Void> acceptEither(CompletionStage<? extends T> other, Consumer<? super T> action) {
        return withoutSource(super.acceptEither(other, action));
    }

    @Override
    public CompletableFuture<Void> acceptEitherAsync(CompletionStage<? extends T> other, Consumer<? super T> action) {
        return withoutSource(super.acceptEitherAsync(other, action));
    }

    @Override
    public CompletableFuture<Void> acceptEitherAsync(
            CompletionStage<? extends T> other, Consumer<? super T> action, Executor executor) {
        return withoutSource(super.acceptEitherAsync(other, action, executor));
    }

    @Override
    public CompletableFuture<Void> runAfterEither(CompletionStage<?> other, Runnable action) {
        return withoutSource(super.runAfterEither(other, action));
    }

    @Override
    public CompletableFuture<Void> runAfterEitherAsync(CompletionStage<?> other, Runnable action) {
        return withoutSource(super.runAfterEitherAsync(other, action));
    }

    @Override
    public CompletableFuture<Void> runAfterEitherAsync(CompletionStage<?> other, Runnable action, Executor executor) {
        return withoutSource(super.runAfterEitherAsync(other, action, executor));
    }

    private static <U extends @Nullable Object> CompletableFuture<U> withoutSource(CompletableFuture<U> stage) {
        if (stage instanceof Derived<U> derived) {
            derived.source = null;
        }
        return stage;
    }
}
