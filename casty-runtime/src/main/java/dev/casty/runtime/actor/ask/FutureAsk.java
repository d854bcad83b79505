package dev.casty.runtime.actor.ask;

import dev.casty.AskException;
import dev.casty.AskTimeoutException;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.actor.host.HostedActor;
import dev.casty.runtime.actor.origin.OriginMark;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.actor.telemetry.ObservedMessage;
import dev.casty.runtime.dispatch.Dispatcher;
import dev.casty.runtime.dispatch.Runner;
import dev.casty.runtime.dispatch.WakeUpBatch;
import dev.casty.runtime.time.Scheduler;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An ask whose reply completes a {@code CompletableFuture}.
 *
 * <p>User callbacks on the future may do anything, so they must not run on the thread that delivers the reply. If there
 * are any, the future is completed on an executor, which costs more than the rest of the ask. Otherwise it is completed
 * inline. That is the common case: a thread waits in {@code join}, or an actor uses {@code pipeToSelf}, which listens
 * to the ask directly.
 *
 * <p>To make this decision atomic, it shares one field with the outcome. Before a callback is attached,
 * {@link Observed} is stored in that field. If the outcome is already there, the future is completed first, and the
 * callback runs on the thread that attaches it. One gap remains: if {@code CompletableFuture.allOf} or {@code anyOf}
 * races with the reply, a worker may complete the combined future.
 */
public sealed class FutureAsk extends TimedAsk implements BooleanSupplier, Runnable {
    /** Marks a future that has, or may have, callbacks. */
    private enum Observed implements Listener {
        PLAIN,
        /** The future or a derived stage also has a timeout that is shorter than the ask's. */
        WITH_SHORTER_LIMIT
    }

    private final Reply future = new Reply();
    private Duration timeout = Duration.ZERO;
    /** Whether the calling durable actor is still holding the request back. */
    private volatile boolean held;

    FutureAsk(Object message, ActorEndpoint asked, AskEnvironment system) {
        super(message, asked, system);
    }

    /** Creates an ask whose timeout has not started yet. */
    public static FutureAsk of(Object message, ActorEndpoint asked, AskEnvironment system) {
        var caller =
                !(asked instanceof HostedActor) && Runner.currentTask() instanceof HostedActor actor ? actor : null;
        if (asked.isDurable() && LoadShedder.mayReject(asked.knownType())) {
            return new WithDeadline(message, asked, system, caller);
        }
        return caller == null ? new FutureAsk(message, asked, system) : new WithCaller(message, asked, system, caller);
    }

    /** Only an actor's ask that may leave the node pays for the field. */
    private static sealed class WithCaller extends FutureAsk {
        private final @Nullable HostedActor caller;

        WithCaller(Object message, ActorEndpoint asked, AskEnvironment system, @Nullable HostedActor caller) {
            super(message, asked, system);
            this.caller = caller;
        }

        @Override
        public @Nullable HostedActor caller() {
            return caller;
        }
    }

    /** Only an ask that may be shed pays for reading the clock. */
    private static final class WithDeadline extends WithCaller {
        private final long startNanos = system().clock().nanoTime();

        WithDeadline(Object message, ActorEndpoint asked, AskEnvironment system, @Nullable HostedActor caller) {
            super(message, asked, system, caller);
        }

        @Override
        Deadline sheddingDeadline() {
            return new Deadline(startNanos + timeoutNanos() - system().clock().nanoTime(), timeoutNanos());
        }

        @Override
        public long nanosLeft() {
            return isDone() ? 0 : sheddingDeadline().nanosLeft();
        }
    }

    /** A listener that runs on the thread that sets the outcome. It must be short, and must not run user code. */
    public interface InlineListener extends Listener {
        void onOutcome(@Nullable Object reply, @Nullable Throwable failure);
    }

    /** Unparks a thread that is blocked on the future. */
    private record Waiter(Thread thread, Dispatcher dispatcher) implements InlineListener, Runnable {
        @Override
        public void onOutcome(@Nullable Object reply, @Nullable Throwable failure) {
            WakeUpBatch.wake(this);
        }

        @Override
        public void run() {
            dispatcher.unpark(thread);
        }
    }

    /** Records whether the calling durable actor is holding the request back. */
    public void hold(boolean on) {
        held = on;
    }

    /** Whether a stage is the future of an ask, or is derived from one. */
    public static boolean isSourceOf(CompletionStage<?> stage) {
        return stage instanceof AskFuture<?>;
    }

    /** Whether a stage waits for an ask that its caller is holding back. */
    public static boolean isHeldFor(CompletionStage<?> stage) {
        var source = stage instanceof AskFuture<?> future ? future.source() : null;
        return source != null && source.held;
    }

    /** Starts the timeout. Call it before sending the message. */
    public void timeOutAfter(Duration limit, Scheduler scheduler) {
        timeout = limit;
        scheduler.expire(this);
    }

    @Override
    public long timeoutNanos() {
        return BlockingAsk.saturatedNanos(timeout);
    }

    @Override
    public void expire() {
        var exception = new AskTimeoutException(held ? neverSentMessage() : BlockingAsk.timeoutMessage(this, timeout));
        CallerGaveUp late = () -> exception;
        if (fail(late)) {
            system().askTimedOut(this);
        }
    }

    private String neverSentMessage() {
        return asked().path() + " was not sent " + Descriptions.name(message()) + " within " + timeout.toMillis()
                + " ms: a durable actor sends its asks only when its handler returns, or blocks in ask(...) or in"
                + " join() or get() of the ask's future. Instead of waiting in another way, such as with"
                + " CompletableFuture.allOf(...), join the futures one by one, or use ctx.pipeToSelf(...)";
    }

    /** Returns the future, which completes with the reply or an {@link AskException}. */
    public CompletableFuture<@Nullable Object> future() {
        return future;
    }

    void markShorterLimit() {
        future.observe();
        listen(Observed.PLAIN, Observed.WITH_SHORTER_LIMIT);
    }

    boolean hasShorterLimit() {
        return listener() == Observed.WITH_SHORTER_LIMIT;
    }

    /** Whether the future is done. */
    @Override
    public boolean getAsBoolean() {
        return future.isDone();
    }

    @Override
    protected void onOutcome(@Nullable Listener listener) {
        cancelTimeout();
        var observed = observed();
        if (observed != null) {
            notifyListeners(observed);
        }
        // A timeout also uses the executor, to keep the scheduler's thread free.
        if (listener instanceof Observed || hasCallerGivenUp() || future.getNumberOfDependents() > 0) {
            runOnExecutor(listener instanceof InlineListener ? () -> completeFuture(listener, false) : this);
        } else {
            completeFuture(listener, true);
        }
    }

    /** Notifies telemetry listeners. They may be slow, so any thread other than a worker hands this to the executor. */
    private void notifyListeners(ObservedMessage observed) {
        var failure = failure();
        var reply = failure == null ? result() : null;
        if (Runner.current() == null) {
            runOnExecutor(() -> observed.answered(reply, failure));
        } else {
            observed.answered(reply, failure);
        }
    }

    /** Completes the future on the executor, for the case in which only callbacks are waiting. */
    @Override
    public void run() {
        completeFuture(null, false);
    }

    private void runOnExecutor(Runnable task) {
        Runnable completion = OriginMark.isInUse() ? () -> OriginMark.runCallbacks(origin(), task) : task;
        try {
            system().callbacks().execute(completion);
        } catch (RejectedExecutionException closed) {
            completion.run();
        }
    }

    /** Passes the outcome to the future and the listener; {@code inline} means on the thread that delivered it. */
    private void completeFuture(@Nullable Listener listener, boolean inline) {
        Object reply = null;
        Throwable failure = null;
        try {
            reply = result();
        } catch (RuntimeException | Error e) {
            // Normally an AskException. Anything else is passed on too, so that the caller doesn't wait forever.
            failure = e;
        }
        boolean accepted = inline ? completeInline(reply, failure) : future.completeWith(reply, failure);
        if (failure == null && !accepted && !future.has(reply)) {
            reportLateReply(reply);
        }
        if (listener instanceof InlineListener inlineListener) {
            inlineListener.onOutcome(reply, failure);
        }
    }

    /**
     * Completes the future without running a callback that another thread is chaining right now. {@code complete} runs
     * every callback that it finds after setting the result, even if the result was already set, so the chaining thread
     * waits in {@link #awaitInlineCompletion} before it adds one.
     */
    private synchronized boolean completeInline(@Nullable Object reply, @Nullable Throwable failure) {
        return !future.isDone() && future.completeWith(reply, failure);
    }

    private synchronized void awaitInlineCompletion() {
        // Acquiring the monitor is the wait.
    }

    /** The future that the caller holds. Cancelling it ends the wait, but does not recall the message. */
    public final class Reply extends AskFuture<@Nullable Object> {
        private Reply() {}

        @Override
        FutureAsk source() {
            return FutureAsk.this;
        }

        /** Registers a listener in place of a callback. If this returns false, the caller must attach a callback. */
        public boolean continueWith(InlineListener inlineListener) {
            return !isDone() && listen(null, inlineListener);
        }

        /** Blocks until completion or an interrupt, without attaching a callback to the future. */
        @Override
        void beforeWait() {
            if (isDone()) {
                return;
            }
            if (hasCallerGivenUp()) {
                observe(); // completes the future now, rather than on the executor
                return;
            }
            var dispatcher = system().dispatcher();
            if (asked().awaitBriefly(FutureAsk.this) || !listen(null, new Waiter(Thread.currentThread(), dispatcher))) {
                return;
            }
            while (!isDone() && !Thread.currentThread().isInterrupted()) {
                dispatcher.parkInFuture(this);
            }
        }

        private boolean completeWith(@Nullable Object reply, @Nullable Throwable failure) {
            return failure == null ? super.complete(reply) : super.completeExceptionally(failure);
        }

        /** Whether the future already holds this reply. Two threads may race to complete it with the same value. */
        private boolean has(@Nullable Object reply) {
            return state() == State.SUCCESS && resultNow() == reply;
        }

        /** Called before a callback is attached to the future, or user code completes it. */
        private void observe() {
            while (!isDone()) {
                var before = listener();
                if (before instanceof Observed) {
                    return;
                }
                if (FutureAsk.this.isDone()) {
                    // Another thread may be about to complete the future. Do it here, before attaching the callback.
                    if (isAbandoned()) {
                        super.cancel(false);
                    } else {
                        completeFuture(null, false);
                    }
                    break;
                }
                if (listen(before, Observed.PLAIN)) {
                    if (before instanceof InlineListener inlineListener) {
                        var _ = whenComplete(inlineListener::onOutcome);
                    }
                    return;
                }
            }
            awaitInlineCompletion();
        }

        @Override
        public <U extends @Nullable Object> CompletableFuture<U> newIncompleteFuture() {
            observe();
            return super.newIncompleteFuture();
        }

        @Override
        public CompletableFuture<@Nullable Object> toCompletableFuture() {
            observe();
            return this;
        }

        @Override
        public CompletionStage<@Nullable Object> minimalCompletionStage() {
            observe();
            return super.minimalCompletionStage();
        }

        @Override
        public boolean cancel(boolean mayInterruptIfRunning) {
            observe();
            if (abandon()) {
                cancelTimeout();
            }
            return super.cancel(mayInterruptIfRunning);
        }

        @Override
        public boolean complete(@Nullable Object value) {
            observe();
            return super.complete(value);
        }

        @Override
        public boolean completeExceptionally(Throwable failure) {
            observe();
            return super.completeExceptionally(failure);
        }

        @Override
        public CompletableFuture<@Nullable Object> completeAsync(
                Supplier<? extends @Nullable Object> supplier, Executor on) {
            observe();
            return super.completeAsync(supplier, on);
        }

        @Override
        public void obtrudeValue(@Nullable Object value) {
            observe();
            super.obtrudeValue(value);
        }

        @Override
        public void obtrudeException(Throwable failure) {
            observe();
            super.obtrudeException(failure);
        }
    }
}
