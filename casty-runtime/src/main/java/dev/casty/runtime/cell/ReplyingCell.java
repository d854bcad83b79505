package dev.casty.runtime.cell;

import dev.casty.ActorSpec;
import dev.casty.ReplyTo;
import dev.casty.SystemEvent;
import dev.casty.runtime.ask.Answer;
import dev.casty.runtime.ask.Ask;
import dev.casty.runtime.ask.Deferral;
import dev.casty.runtime.ask.DeliveredMessage;
import dev.casty.runtime.ask.Rejection;
import dev.casty.runtime.ask.Unanswered;
import dev.casty.runtime.host.Failure;
import dev.casty.runtime.host.Wording;
import dev.casty.spi.Outcome;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The layer of a cell that answers those who have asked its actor, at once or later. */
abstract class ReplyingCell extends StashingCell {
    ReplyingCell(Environment environment, @Nullable Cell parent, @Nullable String name, ActorSpec<?> spec) {
        super(environment, parent, name, spec);
    }

    // ---- at once

    @Override
    public void reply(@Nullable Object reply) {
        var message = unansweredMessage("reply");
        ReplyErrors.checkType(this, message, reply);
        mark(ANSWERED);
        var asker = asker();
        if (asker != null) {
            answer(asker, reply);
        }
    }

    @Override
    public void refuse(Throwable cause) {
        Objects.requireNonNull(cause, "cause");
        var message = unansweredMessage("refuse");
        mark(ANSWERED);
        var asker = asker();
        if (asker instanceof DeliveredMessage delivered) {
            delivered.markRefused();
        }
        if (asker != null) {
            asker.fail(cause);
        } else if (isMarked(EFFECT)) {
            Objects.requireNonNull(extras().effects, "effects").refused(message, cause);
        }
    }

    private Object unansweredMessage(String method) {
        var message = currentMessage(method);
        if (isMarked(ANSWERED)) {
            throw new IllegalStateException(path() + " has answered " + Wording.name(message) + " already");
        }
        return message;
    }

    /** Of a durable actor, once what it has changed is safe. */
    final void answer(Ask ask, @Nullable Object reply) {
        if (isHolding()) {
            hold(ask.toAnswer(reply));
        } else {
            ask.answer(reply);
        }
    }

    /** Tells the asker that there is no reply; of a durable actor, once what it has changed is safe. */
    final void dismiss(Ask ask, Failure failure) {
        if (persistence() == null) {
            ask.fail(failure);
        } else {
            whenSafe(new Unanswered(ask, failure));
        }
    }

    // ---- later

    @Override
    @SuppressWarnings("unchecked") // the processor has checked what the handler replies
    public <R extends @Nullable Object> ReplyTo<R> replyTo() {
        var asker = asker();
        if (asker == null) {
            return new NobodyAsked<>(
                    path(), currentMessage("replyTo"), environment().eventBus());
        }
        if (asker instanceof DeliveredMessage delivered) {
            Objects.requireNonNull(extras().transientReceiver, "transientReceiver")
                    .defersReply(delivered);
        }
        defer(asker);
        return (ReplyTo<R>) (ReplyTo<?>) asker;
    }

    @Override
    public Outcome replyWhenDone(@Nullable CompletionStage<?> stage) {
        var message = currentMessage("a CompletionStage");
        if (stage == null) {
            throw new NullPointerException(
                    "the handler of " + Wording.name(message) + " returned null for a CompletionStage");
        }
        if (isMarked(STASHED)) {
            return Outcome.LATER;
        } else if (isMarked(EFFECT)) {
            failIfFailed(stage, message);
            return Outcome.LATER;
        }
        var waiting = asker();
        if (waiting != null) {
            defer(waiting);
        }
        stage.whenComplete((reply, failure) -> {
            if (failure != null) {
                stageFailed(waiting, message, unwrap(failure));
            } else if (waiting != null) {
                whenSafe(new Answer(waiting, reply));
            }
        });
        return Outcome.LATER;
    }

    /**
     * In a durable actor, a stage that has already failed fails the handler of an effect. A later failure can only be
     * reported: the handler's change is committed by then, and a retry would apply it twice.
     */
    private void failIfFailed(CompletionStage<?> stage, Object message) {
        var early = new CompletableFuture<@Nullable Void>();
        stage.whenComplete((result, failure) -> {
            if (failure != null && !early.completeExceptionally(unwrap(failure))) {
                stageFailed(null, message, unwrap(failure));
            }
        });
        early.complete(null);
        early.join();
    }

    /** The failure of a stage fails the ask and not the actor; if nobody asked, somebody must still be told. */
    private void stageFailed(@Nullable Ask waiting, Object message, Throwable failure) {
        if (waiting == null) {
            publish(new SystemEvent.HookFailed(path(), "the CompletionStage for " + Wording.name(message), failure));
        } else {
            var text = path() + " failed to answer " + Wording.name(message) + ": " + Wording.describe(failure);
            whenSafe(new Rejection(waiting, text, failure));
        }
    }

    static Throwable unwrap(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }

    private void defer(Ask asker) {
        asker.defer();
        if (mayBeEnded()) {
            var all = extras();
            if (all.owed == null) {
                all.owed = new OwedReplies();
            }
            all.owed.add(asker);
        }
        if (isHolding()) {
            hold(new Deferral(asker));
        }
    }

    /** Whether it may be ended before it has finished, because another one takes the place of it or of a parent. */
    final boolean mayBeEnded() {
        return persistence() != null || parent() != null;
    }
}
