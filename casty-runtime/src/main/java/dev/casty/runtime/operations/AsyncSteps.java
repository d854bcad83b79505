package dev.casty.runtime.operations;

import dev.casty.Cancellable;
import dev.casty.runtime.actor.host.Platform;
import dev.casty.runtime.dispatch.Completions;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;

/** Timeouts and loops for futures, on the platform's time. Continuations run on the callback executor. Thread-safe. */
final class AsyncSteps {
    /** A task that took longer was probably waiting for an outage to end. */
    private static final long MAX_PAUSE_MILLIS = 1_000;

    private final Platform platform;
    private final AtomicLong lastId = new AtomicLong();
    private final Map<Long, CompletableFuture<?>> unfinished = new ConcurrentHashMap<>();
    private volatile boolean isClosed;

    AsyncSteps(Platform platform) {
        this.platform = platform;
    }

    long nanoTime() {
        return platform.clock().nanoTime();
    }

    long millisSince(long startNanos) {
        return TimeUnit.NANOSECONDS.toMillis(nanoTime() - startNanos);
    }

    /** Starts a task on the callback executor. */
    <T> CompletableFuture<T> start(Supplier<CompletableFuture<T>> task) {
        return detach(CompletableFuture.completedFuture(true), _ -> task.get());
    }

    /** Continues on the callback executor, and not on the thread of a journal or an actor. */
    <T, R> CompletableFuture<R> detach(CompletableFuture<T> source, Function<T, CompletableFuture<R>> next) {
        var result = this.<R>newFuture();
        if (!result.isDone()) {
            Completions.forward(
                    source.handle((value, failure) -> true)
                            .thenComposeAsync(done -> source.thenCompose(next), platform.callbacks()),
                    result);
        }
        return result;
    }

    /** Fails the given future if it takes too long, and returns its outcome. */
    <T> CompletableFuture<T> within(long millis, String party, CompletableFuture<T> source) {
        if (!source.isDone()) {
            var timer = schedule(
                    millis,
                    () -> source.completeExceptionally(
                            new IllegalStateException(party + " did not respond within " + millis + " ms")));
            var _ = source.whenComplete((value, failure) -> timer.cancel());
        }
        return detach(source, CompletableFuture::completedFuture);
    }

    /** Repeats a step, with a pause in between, until it returns false or the returned future is canceled. */
    CompletableFuture<Boolean> repeat(long pauseMillis, Supplier<CompletableFuture<Boolean>> step) {
        var done = this.<Boolean>newFuture();
        repeat(pauseMillis, step, done);
        return done;
    }

    private void repeat(long pauseMillis, Supplier<CompletableFuture<Boolean>> step, CompletableFuture<Boolean> done) {
        if (done.isDone()) {
            return;
        }
        var _ = start(step).whenComplete((continues, failure) -> {
            if (failure != null) {
                done.completeExceptionally(failure);
            } else if (continues) {
                schedule(pauseMillis, () -> repeat(pauseMillis, step, done));
            } else {
                done.complete(true);
            }
        });
    }

    /**
     * Runs one step of a background job, which returns whether another follows, and if so waits for as long as it took. A
     * series of such steps leaves the journal and the processors free half of the time, and slows down when the
     * application keeps them busy.
     */
    CompletableFuture<Boolean> paced(Supplier<CompletableFuture<Boolean>> step) {
        long startNanos = nanoTime();
        return step.get().thenCompose(continues -> {
            if (!continues) {
                return CompletableFuture.completedFuture(false);
            }
            var pause = this.<Boolean>newFuture();
            schedule(Math.min(millisSince(startNanos), MAX_PAUSE_MILLIS), () -> pause.complete(true));
            return detach(pause, CompletableFuture::completedFuture);
        });
    }

    /** Processes a list in {@linkplain #paced paced} batches, one after the other. */
    <T> CompletableFuture<Boolean> inBatches(List<T> items, int size, Function<List<T>, CompletableFuture<?>> action) {
        var position = new AtomicInteger();
        return repeat(0, () -> {
            int from = position.getAndAdd(size);
            int to = Math.min(from + size, items.size());
            return paced(() -> action.apply(items.subList(from, to)).thenApply(_ -> to < items.size()));
        });
    }

    /** Starts an action for all items at once, and returns the results in the same order. */
    static <T, R> CompletableFuture<List<R>> forAll(Collection<T> items, Function<T, CompletableFuture<R>> action) {
        var futures = items.stream().map(action).toList();
        return CompletableFuture.allOf(futures.toArray(CompletableFuture<?>[]::new))
                .thenApply(_ -> futures.stream().map(CompletableFuture::join).toList());
    }

    static String reason(Throwable failure) {
        var cause = Completions.unwrap(failure);
        return Objects.requireNonNullElse(cause.getMessage(), cause.toString());
    }

    private Cancellable schedule(long millis, Runnable task) {
        return isClosed ? () -> {} : platform.scheduler().schedule(TimeUnit.MILLISECONDS.toNanos(millis), task);
    }

    private <T> CompletableFuture<T> newFuture() {
        var future = new CompletableFuture<T>();
        long id = lastId.incrementAndGet();
        unfinished.put(id, future);
        var _ = future.whenComplete((value, failure) -> unfinished.remove(id));
        if (isClosed) {
            fail(future);
        }
        return future;
    }

    /** Fails all unfinished futures, because the threads that would complete them are about to end. */
    void close() {
        isClosed = true;
        List.copyOf(unfinished.values()).forEach(AsyncSteps::fail);
    }

    private static void fail(CompletableFuture<?> future) {
        future.completeExceptionally(new IllegalStateException("the actor system is closed"));
    }
}
