package dev.casty.runtime.cell;

import dev.casty.NoReplyException;
import dev.casty.ReplyTo;
import dev.casty.SystemEvent;
import dev.casty.UnhandledMessageException;
import dev.casty.runtime.actor.ask.Ask;
import dev.casty.runtime.actor.ask.DeliveredMessage;
import dev.casty.runtime.actor.ask.HeldReply;
import dev.casty.runtime.actor.ask.OwedReplies;
import dev.casty.runtime.actor.ask.ReceivedAsk;
import dev.casty.runtime.actor.failure.DeclaredRefusal;
import dev.casty.runtime.actor.failure.Refusals;
import dev.casty.runtime.actor.host.AskFailure;
import dev.casty.runtime.actor.host.CallResult;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.cell.HandlerInvoker.Marks;
import dev.casty.runtime.durable.effects.RequestMessage;
import dev.casty.saga.GetResult;
import dev.casty.spi.Handlers;
import dev.casty.spi.Outcome;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Sends an actor's replies to its askers, either immediately or after the handler has returned. A durable actor's
 * replies are held back until its changes are committed.
 */
final class Replier {
    private Replier() {}

    /** Replies with a handler's result, or fails the ask if there is no handler or no reply. */
    static void replyWithOutcome(
            Cell cell, @Nullable Object outcome, Handlers<?> handlers, Object message, @Nullable Ask ask) {
        // Error texts are built here, because the asker's thread, which creates the exception, must not read the actor.
        if (outcome == Outcome.UNHANDLED) {
            var event = new SystemEvent.Unhandled(cell.path(), message);
            if (ask instanceof DeliveredMessage || cell.isMarked(Marks.EFFECT)) {
                cell.environment().eventBus().publishRepeated(event, cell.type().actorClass());
            } else {
                cell.publish(event);
            }
            if (ask != null) {
                failUnhandled(cell, ask, unhandledText(cell, handlers, message));
            }
        } else if (outcome == Outcome.SILENT) {
            if (ask != null && !cell.isMarked(Marks.ANSWERED)) {
                failUnanswered(cell, ask, handlers, message);
            }
        } else if (outcome != Outcome.LATER && ask != null) {
            answer(cell, ask, outcome);
        }
    }

    /** Fails an ask that had no handler, or whose handler didn't reply. */
    static void failWithoutReply(Cell cell, Object outcome, Ask ask) {
        if (outcome == Outcome.UNHANDLED) {
            failUnhandled(cell, ask, unhandledText(cell, cell.currentHandlers(), ask.message()));
        } else {
            failUnanswered(cell, ask, cell.currentHandlers(), ask.message());
        }
    }

    static void answer(Cell cell, Ask ask, @Nullable Object reply) {
        if (cell.isHolding()) {
            cell.hold(ask.replyEffect(reply));
        } else {
            ask.answer(reply);
        }
    }

    static void fail(Cell cell, Ask ask, AskFailure failure) {
        if (cell.persistence() == null) {
            ask.fail(failure);
        } else {
            cell.whenDurable(HeldReply.failure(ask, failure));
        }
    }

    private static void failUnhandled(Cell cell, Ask ask, String text) {
        fail(cell, ask, () -> new UnhandledMessageException(text, false));
    }

    static String unhandledText(Cell cell, Handlers<?> handlers, Object message) {
        return cell.path() + " does not handle " + Descriptions.name(message) + " now: " + handlers.name()
                + " has no @On method for it";
    }

    private static void failUnanswered(Cell cell, Ask ask, Handlers<?> handlers, Object message) {
        int index = handlers.numberOf(message);
        var text = cell.path() + " did not answer " + Descriptions.name(message) + ": " + handlers.name() + "."
                + handlers.handlerOf(index)
                + " is void, so it must call ctx.reply(...) or ctx.refuse(...) for a message whose reply type is "
                + cell.type().messages().replyOf(index).getSimpleName();
        fail(cell, ask, () -> new NoReplyException(text));
    }

    // ---- ctx.reply and ctx.refuse

    static void reply(Cell cell, @Nullable Object reply) {
        checkReplyType(cell, unansweredMessage(cell, "reply"), reply);
        cell.mark(Marks.ANSWERED);
        var ask = cell.currentAsk();
        if (ask != null) {
            answer(cell, ask, reply);
        } else if (cell.element() instanceof RequestMessage request) {
            request.reply(reply);
        }
    }

    static void refuse(Cell cell, Throwable cause) {
        var message = unansweredMessage(cell, "refuse");
        if (!refusesAtEnd(cell, cause)) {
            answerWithRefusal(cell, message, mark(cell, cause));
        }
    }

    /** Marks the running handler for a rollback and a refusal. Returns false if that does not apply to it. */
    private static boolean refusesAtEnd(Cell cell, Throwable cause) {
        boolean refuses = cell.type().hasLosslessDefaults()
                && cell.plan().durable()
                && !cell.isMarked(Marks.ANSWERED | Marks.IN_HOOK);
        if (refuses) {
            cell.cold().refusal = DeclaredRefusal.unwrap(cause);
            cell.mark(Marks.ANSWERED | Marks.REFUSED);
        }
        return refuses;
    }

    /** The running handler has failed its own message through a {@code ReplyTo}. A saga does that to report an undone result. */
    static void refusedThroughHandle(Cell cell, Throwable cause) {
        if (!(cell.current() instanceof GetResult)) {
            refusesAtEnd(cell, cause);
        }
    }

    /** Returns a {@link DeclaredRefusal} if the actor declares the exception. Thread-safe. */
    static Throwable mark(Cell cell, Throwable cause) {
        return Refusals.mark(cell.type(), cause, cell.environment().eventBus());
    }

    /** Refuses the current message with an exception that has been {@linkplain #mark marked}. */
    static void answerWithRefusal(Cell cell, Object message, Throwable cause) {
        cell.mark(Marks.ANSWERED);
        var ask = cell.currentAsk();
        if (ask instanceof DeliveredMessage delivered) {
            delivered.markRefused();
        }
        if (ask != null) {
            ask.fail(cause);
        } else if (cell.element() instanceof RequestMessage request) {
            request.refuse(cause);
        } else if (cell.isMarked(Marks.EFFECT)) {
            Objects.requireNonNull(cell.cold().effects, "effects").reportRejected(message, cause);
            Objects.requireNonNull(cell.persistence(), "persistence").refused();
        } else if (isRefusal(cell, cause)) {
            reportRefused(cell, message, cause);
        }
    }

    private static boolean isRefusal(Cell cell, Throwable cause) {
        return cause instanceof DeclaredRefusal || cell.type().isRefusal(cause);
    }

    private static void reportRefused(Cell cell, Object message, Throwable refusal) {
        cell.deadLetter(message, "its handler refused it: " + Descriptions.describe(refusal));
    }

    private static Object unansweredMessage(Cell cell, String operation) {
        var message = cell.currentMessage(operation);
        if (message instanceof CallResult) {
            throw new IllegalStateException(cell.path() + " must not use " + operation + " in an @OnResult method");
        }
        if (cell.isMarked(Marks.ANSWERED)) {
            throw new IllegalStateException(cell.path() + " has already answered " + Descriptions.name(message));
        }
        return message;
    }

    private static void checkReplyType(Cell cell, Object message, @Nullable Object reply) {
        var messages = cell.type().messages();
        var expected = messages.replyOf(messages.indexOf(message.getClass()));
        if (reply != null && !expected.isInstance(reply)) {
            throw new IllegalArgumentException(cell.path() + " can't answer " + Descriptions.name(message) + " with a "
                    + reply.getClass().getName() + ": "
                    + (expected == void.class
                            ? "the message is only acknowledged, because none of its handlers returns a value"
                            : "the reply must be a " + expected.getName()));
        }
    }

    // ---- deferred replies

    @SuppressWarnings("unchecked") // the processor has checked the handler's reply type
    static <R extends @Nullable Object> ReplyTo<R> replyTo(Cell cell) {
        CellTransaction.forbid(cell, "defer its reply");
        var ask = cell.currentAsk();
        if (cell.element() instanceof RequestMessage request) {
            return (ReplyTo<R>) (ReplyTo<?>) request.replyTo();
        }
        if (ask == null) {
            var message = cell.currentMessage("replyTo");
            return new DeadLetterReplyTo<>(cell, message);
        }
        if (ask instanceof DeliveredMessage delivered) {
            Objects.requireNonNull(cell.cold().transientReceiver, "transientReceiver")
                    .defersReply(delivered);
        }
        defer(cell, ask);
        return (ReplyTo<R>) (ReplyTo<?>) ask;
    }

    static void replyWhenDone(Cell cell, @Nullable CompletionStage<?> stage) {
        var message = cell.currentMessage("a CompletionStage");
        CellTransaction.forbid(cell, "defer its reply");
        if (stage == null) {
            throw new NullPointerException(
                    "the handler of " + Descriptions.name(message) + " returned null instead of a CompletionStage");
        }
        if (cell.isMarked(Marks.STASHED)) {
            return;
        }
        if (cell.isMarked(Marks.EFFECT)) {
            throwIfFailed(cell, stage, message);
        } else if (cell.type().hasLosslessDefaults()) {
            // After any other failure, the stage's callbacks may have compensated the handler's change on another
            // thread.
            var failure = directFailureOf(stage);
            if (failure != null && isRefusal(cell, failure) && refusesAtEnd(cell, failure)) {
                return;
            }
        }
        cell.mark(Marks.ANSWERED); // so that a failure from here on doesn't count as the handler's refusal
        if (cell.element() instanceof RequestMessage request) {
            request.replyWhenDone(stage);
        }
        if (cell.isMarked(Marks.EFFECT)) {
            return;
        }
        var ask = cell.currentAsk();
        if (ask != null) {
            defer(cell, ask);
        }
        if (ask instanceof DeliveredMessage delivered) {
            delivered.runsUntil(stage);
        }
        stage.whenComplete((reply, later) -> {
            if (later != null) {
                stageFailed(cell, ask, message, unwrap(later));
            } else if (ask != null) {
                cell.whenDurable(HeldReply.of(ask, reply));
            }
        });
    }

    /** Returns null unless the stage has already failed, and not because of a stage that it depends on. */
    private static @Nullable Throwable directFailureOf(CompletionStage<?> stage) {
        var found = new AtomicReference<@Nullable Throwable>();
        stage.whenComplete((reply, failure) -> found.set(failure));
        var failure = found.get();
        return failure instanceof CompletionException ? null : failure;
    }

    /**
     * In a durable actor, a stage that has already failed fails the handler of an effect. A later failure can only be
     * reported: the handler's change is committed by then, and a retry would apply it twice.
     */
    private static void throwIfFailed(Cell cell, CompletionStage<?> stage, Object message) {
        var early = new CompletableFuture<@Nullable Void>();
        stage.whenComplete((result, failure) -> {
            if (failure != null && !early.completeExceptionally(unwrap(failure))) {
                stageFailed(cell, null, message, unwrap(failure));
            }
        });
        early.complete(null);
        try {
            early.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause && isRefusal(cell, cause) ? cause : e;
        }
    }

    /** A failed stage fails the ask rather than the actor. Without an ask, it is reported as an event. */
    private static void stageFailed(Cell cell, @Nullable Ask ask, Object message, Throwable failure) {
        var name = Descriptions.name(message);
        if (ask == null && isRefusal(cell, failure)) {
            reportRefused(cell, message, failure);
        } else if (ask == null) {
            cell.publish(new SystemEvent.HookFailed(cell.path(), "the CompletionStage for " + name, failure));
        } else {
            var text = cell.path() + " failed to answer " + name + ": " + Descriptions.describe(failure);
            var marked = mark(cell, failure);
            ask.reportRefusal(marked);
            cell.whenDurable(HeldReply.refusal(ask, text, marked));
        }
    }

    static Throwable unwrap(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }

    private static void defer(Cell cell, Ask ask) {
        ask.defer(cell.type());
        if (cell.isReplaceable() || ask instanceof ReceivedAsk) {
            var owed = cell.cold().owedReplies;
            if (owed == null) {
                owed = new OwedReplies();
                cell.cold().owedReplies = owed;
            }
            owed.add(ask);
        }
        if (cell.isHolding()) {
            cell.hold(HeldReply.later(ask));
        }
    }

    /** The reply handle for a message that was sent rather than asked. Replies become dead letters. */
    private record DeadLetterReplyTo<R extends @Nullable Object>(Cell cell, Object message) implements ReplyTo<R> {
        @Override
        public void send(R reply) {
            if (reply != null) {
                drop(reply);
            }
        }

        @Override
        public void fail(Throwable cause) {
            drop(DeclaredRefusal.unwrap(Objects.requireNonNull(cause, "cause")));
            if (cell.isOnOwnThread() && cell.current() == message) {
                refusedThroughHandle(cell, cause);
            }
        }

        private void drop(Object reply) {
            var reason = "a reply to " + Descriptions.name(message) + ", which was sent, not asked";
            cell.environment().eventBus().publish(new SystemEvent.DeadLetter(cell.path(), reply, reason));
        }
    }
}
