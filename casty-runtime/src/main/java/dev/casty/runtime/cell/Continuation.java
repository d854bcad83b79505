package dev.casty.runtime.cell;

import dev.casty.ActorRef;
import dev.casty.runtime.actor.ask.FutureAsk;
import dev.casty.runtime.actor.mailbox.Envelope;
import dev.casty.runtime.actor.origin.OriginMark;
import dev.casty.runtime.actor.send.ReceivingCell;
import dev.casty.runtime.actor.telemetry.ObservedMessage;
import dev.casty.runtime.dispatch.Completions;
import dev.casty.telemetry.MessageInfo;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The mailbox entry that runs the callbacks of {@code ctx.pipeToSelf} on the actor's thread once the stage completes.
 * The name of this class appears in message metrics.
 *
 * @param <R> the actor's ref type
 * @param <T> the stage's result type
 */
final class Continuation<R, T extends @Nullable Object> extends Envelope implements FutureAsk.InlineListener {
    /** See {@link DurableInput#callbackRunner}. */
    @Nullable
    Executor runner;

    /** Identifies the activation that has registered the callbacks, or is null if they are not tracked. */
    @Nullable
    Object activation;

    /** How often another process had changed the actor by then. */
    int outdatedInstances;

    /** The mark of the read-only message whose handler has registered the callbacks, or null. */
    @Nullable
    OriginMark mark;

    private final ReceivingCell cell;
    private final BiConsumer<R, T> done;
    private final BiConsumer<R, Throwable> failed;
    private final @Nullable ObservedMessage observed;

    /** The stage's result or exception. */
    private @Nullable Object outcome;

    private boolean hasFailed;
    private volatile boolean isCanceled;

    Continuation(ReceivingCell cell, BiConsumer<R, T> done, BiConsumer<R, Throwable> failed) {
        this.cell = cell;
        this.done = done;
        this.failed = failed;
        observed = cell.observe(MessageInfo.Kind.CONTINUATION, "");
    }

    /** Enqueues this continuation. Called once, on any thread. */
    @Override
    public void onOutcome(@Nullable Object reply, @Nullable Throwable thrown) {
        hasFailed = thrown != null;
        outcome = thrown == null ? reply : Completions.unwrap(thrown);
        if (observed != null) {
            observed.markEnqueued(message());
        }
        cell.enqueueReply(this);
    }

    @Nullable
    ObservedMessage observed() {
        return observed;
    }

    void run(ActorRef self) {
        if (runner == null) {
            call(self);
        } else {
            runner.execute(() -> call(self));
        }
    }

    @SuppressWarnings({"unchecked", "NullAway"}) // the actor's own ref, and a T that may be null
    private void call(ActorRef self) {
        if (hasFailed) {
            failed.accept((R) self, (Throwable) outcome);
        } else {
            done.accept((R) self, (T) outcome);
        }
    }

    /** Returns the outcome, which appears in the dead letter if the actor has already stopped. */
    @Override
    public Object message() {
        return Objects.requireNonNullElse(outcome, "null");
    }

    /** Returns the task that undoes {@code pipeToSelf}. It spares the callbacks of an ask that a blocking one has sent meanwhile. */
    Runnable cancellation(CompletionStage<?> stage) {
        boolean isHeld = FutureAsk.isHeldFor(stage);
        return () -> isCanceled = !isHeld || FutureAsk.isHeldFor(stage);
    }

    void cancel() {
        isCanceled = true;
    }

    boolean isCanceled() {
        return isCanceled;
    }
}
