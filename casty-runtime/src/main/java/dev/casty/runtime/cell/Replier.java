package dev.casty.runtime.cell;

import dev.casty.ReplyTo;
import dev.casty.SystemEvent;
import dev.casty.runtime.actor.ask.Ask;
import dev.casty.runtime.actor.ask.HeldReply;
import dev.casty.runtime.actor.ask.OwedReplies;
import dev.casty.runtime.actor.ask.ReceivedAsk;
import dev.casty.runtime.actor.event.Hazard;
import dev.casty.runtime.actor.failure.DeclaredRefusal;
import dev.casty.runtime.actor.failure.Refusals;
import dev.casty.runtime.actor.host.CallResult;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.actor.turn.Receiver;
import dev.casty.runtime.cell.HandlerInvoker.Marks;
import dev.casty.runtime.dispatch.Completions;
import dev.casty.saga.GetResult;
import dev.casty.spi.SagaActor;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Implements the replies that a handler gives other than by returning them: through its context, a {@code ReplyTo} or a stage.
 */
final class Replier {
    private static final Hazard LATE_FAILURE =
            new Hazard("Make the change when the result has arrived, in an @OnResult method or a saga's step");

    private Replier() {}

    // ---- ctx.reply and ctx.refuse

    static void reply(Cell cell, @Nullable Object reply) {
        checkReplyType(cell, unansweredMessage(cell, "reply"), reply);
        cell.mark(Marks.ANSWERED);
        cell.input().replyWith(cell, reply);
    }

    static void refuse(Cell cell, Throwable cause) {
        unansweredMessage(cell, "refuse");
        if (!refusesAtEnd(cell, cause)) {
            cell.mark(Marks.ANSWERED);
            cell.input().refuseWith(cell, mark(cell, cause));
        }
    }

    /** Implements {@link Receiver#reportRefusal}. */
    static void reportRefusal(Cell cell, Throwable cause) {
        var message = Objects.requireNonNull(cell.current(), "message");
        var reason = "its handler refused it: " + Descriptions.describe(cause);
        var event = new SystemEvent.DeadLetter(cell.path(), message, reason);
        var events = cell.events();
        if (isRefusal(cell, cause)) {
            cell.publish(event);
        } else if (cell.instanceIfAny() instanceof SagaActor) {
            events.publishRefusedEffect(event, cell.actorClass());
        } else {
            events.publishDropped(
                    event, cell.actorClass(), events.losses().reasonToLogRefusal(cell.actorClass(), reason));
        }
    }

    /** Marks the running handler for a rollback and a refusal. Returns false if that does not apply to it. */
    private static boolean refusesAtEnd(Cell cell, Throwable cause) {
        boolean refuses = cell.hasDurableState() && !cell.isMarked(Marks.ANSWERED | Marks.IN_HOOK);
        if (refuses) {
            cell.actions().refuseAtEnd(DeclaredRefusal.unwrap(cause));
            cell.mark(Marks.ANSWERED);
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
        return Refusals.mark(cell.type(), cause, cell.events());
    }

    private static boolean isRefusal(Cell cell, Throwable cause) {
        return cause instanceof DeclaredRefusal || cell.type().isRefusal(cause);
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
        cell.requireNoTransaction("defer its reply");
        var handle = cell.input().replyTo();
        if (handle instanceof Ask ask) {
            defer(cell, ask);
        }
        return handle == null
                ? new DeadLetterReplyTo<>(cell, cell.currentMessage("replyTo"))
                : (ReplyTo<R>) (ReplyTo<?>) handle;
    }

    static void replyWhenDone(Cell cell, @Nullable CompletionStage<?> stage) {
        var message = cell.currentMessage("a CompletionStage");
        cell.requireNoTransaction("defer its reply");
        if (stage == null) {
            throw new NullPointerException(
                    "the handler of " + Descriptions.name(message) + " returned null instead of a CompletionStage");
        }
        if (cell.isMarked(Marks.STASHED)) {
            return;
        }
        var ask = cell.currentAsk();
        boolean isStored = ask == null && cell.input().way().isRetried();
        var failure = failureOf(stage);
        if (failure != null && rollsBack(cell, failure, isStored)) {
            return;
        }
        cell.mark(Marks.ANSWERED); // so that a failure from here on doesn't count as the handler's refusal
        if (cell.hasDurableState() && cell.durable().output().hasChanges()) {
            reportIfFails(cell, stage, Descriptions.name(message));
        }
        cell.input().runsUntil(stage);
        if (ask != null) {
            defer(cell, ask);
        }
        stage.whenComplete((reply, later) -> {
            if (later != null) {
                stageFailed(cell, ask, message, Completions.unwrap(later));
            } else if (ask != null) {
                cell.whenDurable(HeldReply.of(ask, reply));
            }
        });
    }

    /** A rollback is not safe either, because a callback may have reversed the change. */
    private static void reportIfFails(Cell cell, CompletionStage<?> stage, String message) {
        stage.whenComplete((reply, failure) -> {
            if (failure != null) {
                Supplier<String> occurrence = () -> "the stage that " + cell.path() + " returned for " + message
                        + " has failed, but the handler's change stays";
                cell.events().hazards().report(cell.actorClass(), LATE_FAILURE, occurrence);
            }
        });
    }

    /** Returns null unless the stage has already failed. Not every stage can be asked for its state. */
    private static @Nullable Throwable failureOf(CompletionStage<?> stage) {
        var found = new AtomicReference<@Nullable Throwable>();
        stage.whenComplete((reply, failure) -> found.set(failure));
        return found.get();
    }

    /**
     * Ends a handler whose stage has already failed, or returns false if there is nothing to roll back. A later failure can
     * only be reported: the handler's change is committed by then, and a retry would apply it twice.
     */
    private static boolean rollsBack(Cell cell, Throwable failure, boolean isStored) {
        var cause = Completions.unwrap(failure);
        if (cell.hasDurableState()) {
            if (!isRefusal(cell, cause) || !refusesAtEnd(cell, cause)) {
                cell.actions().failAtEnd(cause);
            }
            return true;
        } else if (isStored) {
            throw cause instanceof RuntimeException thrown
                            && (isRefusal(cell, cause) || cause instanceof CancellationException)
                    ? thrown
                    : new CompletionException(cause);
        }
        return false;
    }

    /** A failed stage fails the ask rather than the actor. Without an ask, it is reported as an event. */
    private static void stageFailed(Cell cell, @Nullable Ask ask, Object message, Throwable failure) {
        var name = Descriptions.name(message);
        if (ask == null && isRefusal(cell, failure)) {
            cell.deadLetter(message, "its handler refused it: " + Descriptions.describe(failure));
        } else if (ask == null) {
            cell.publish(new SystemEvent.HookFailed(cell.path(), "the CompletionStage for " + name, failure));
        } else {
            var text = cell.path() + " failed to answer " + name + ": " + Descriptions.describe(failure);
            var marked = mark(cell, failure);
            ask.reportRefusal(marked);
            cell.whenDurable(HeldReply.refusal(ask, text, marked));
        }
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
            cell.events().publish(new SystemEvent.DeadLetter(cell.path(), reply, reason));
        }
    }
}
