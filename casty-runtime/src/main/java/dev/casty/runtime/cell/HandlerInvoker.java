package dev.casty.runtime.cell;

import dev.casty.ActorFailedException;
import dev.casty.ActorStoppedException;
import dev.casty.SystemEvent;
import dev.casty.UnhandledMessageException;
import dev.casty.journal.JournalException;
import dev.casty.runtime.actor.ask.Ask;
import dev.casty.runtime.actor.ask.DeliveredMessage;
import dev.casty.runtime.actor.ask.RequestAttempt;
import dev.casty.runtime.actor.ask.RuntimeRequest;
import dev.casty.runtime.actor.ask.TransientReceiver;
import dev.casty.runtime.actor.delivery.CallSignal;
import dev.casty.runtime.actor.host.Barrier;
import dev.casty.runtime.actor.host.CallResult;
import dev.casty.runtime.actor.host.StateMergeRequest;
import dev.casty.runtime.actor.mailbox.Envelope;
import dev.casty.runtime.actor.supervision.ActorFailure;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.actor.telemetry.MessageCounterTable;
import dev.casty.runtime.actor.telemetry.ObservedMessage;
import dev.casty.runtime.actor.timer.ReceiveTimeout;
import dev.casty.runtime.actor.timer.Timer;
import dev.casty.runtime.actor.timer.TimerMessage;
import dev.casty.runtime.durable.Persistence;
import dev.casty.runtime.durable.effects.RequestMessage;
import dev.casty.runtime.durable.effects.context.EffectMessage;
import dev.casty.runtime.durable.transaction.HoldRequest;
import dev.casty.spi.ActorType;
import dev.casty.spi.Outcome;
import dev.casty.telemetry.MessageInfo;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Calls the actor's handler for a mailbox element and acts on the outcome: it replies, commits the changes of a durable
 * actor, or reports the failure to the {@link Supervisor}.
 *
 * <p>The path from a turn to a handler must gain no further calls, or the JIT compiler stops inlining it.
 */
final class HandlerInvoker {
    private static final String STOPPED = "the actor has stopped";

    /** The outcome of a delivery or a reminder whose handler has refused it, and has been rolled back. */
    private record RefusedEffect(Throwable refusal) {}

    private HandlerInvoker() {}

    /** Handles a message, and reports it to the listeners if it is observed. */
    static void process(Cell cell, Object message, @Nullable Ask ask, int marks, @Nullable ObservedMessage observed) {
        if (observed == null) {
            process(cell, message, ask, marks);
            return;
        }
        var running = observed.begun();
        Throwable failure = null;
        try {
            failure = process(cell, message, ask, marks);
        } catch (Throwable e) {
            failure = e;
            throw e;
        } finally {
            observed.ended(running, failure);
        }
    }

    /** Handles a message with the given initial {@link Marks}. Returns the handler's exception, or null. */
    static @Nullable Throwable process(Cell cell, Object message, @Nullable Ask ask, int marks) {
        if (marks != 0) {
            cell.mark(marks);
        }
        Persistence persistence = null;
        if (cell.hasCold()) {
            var cold = cell.cold();
            recordActivity(cold);
            persistence = cold.persistence;
        }
        Throwable thrown = null;
        try {
            if (persistence == null) {
                invoke(cell, message, ask);
            } else {
                persistence.begin();
                var outcome = invoke(cell, message, ask);
                if (cell.isMarked(Marks.EFFECT)) {
                    commitEffect(cell, persistence, outcome);
                } else {
                    persistence.end(cell.instance());
                }
            }
        } catch (Throwable e) {
            thrown = e;
        }
        int finalMarks = cell.takeMarks();
        if (thrown != null || (finalMarks & (Marks.STOPS | Marks.STALE)) != 0) {
            failOrStop(cell, thrown, message, ask, finalMarks);
        }
        return thrown;
    }

    static void recordActivity(ColdFields cold) {
        if (cold.receiveTimeout != null) {
            cold.receiveTimeout.recordActivity();
        }
        if (cold.passivation != null) {
            cold.passivation.recordActivity();
        }
    }

    /** Calls the handler and replies with its result, but neither commits nor supervises. */
    static @Nullable Object invoke(Cell cell, Object message, @Nullable Ask ask) throws Throwable {
        var handlers = cell.currentHandlers();
        int index = handlers.numberOf(message);
        Object outcome;
        try {
            outcome = index < 0
                    ? invokeResult(cell, message)
                    : handlers.handle(cell.receiver(), index, message, cell.context());
        } catch (RuntimeException e) {
            return refuseOrRethrow(cell, message, e);
        }
        if (cell.isMarked(Marks.REFUSED)) {
            return refuseAfterReturn(cell, message);
        } else if (outcome == Outcome.ACKNOWLEDGED) {
            if (ask != null && !cell.isMarked(Marks.ANSWERED | Marks.STASHED)) {
                Replier.answer(cell, ask, null);
            }
        } else if (!cell.isMarked(Marks.STASHED)) {
            Replier.replyWithOutcome(cell, outcome, handlers, message, ask);
        }
        return outcome;
    }

    /** A stashed message will be handled again, and a result has no sender, so neither can be refused. */
    private static Object refuseOrRethrow(Cell cell, Object message, RuntimeException thrown) {
        if (!cell.type().isRefusal(thrown) || cell.isMarked(Marks.STASHED) || message instanceof CallResult) {
            throw thrown;
        }
        return refuse(cell, message, thrown);
    }

    private static Object refuseAfterReturn(Cell cell, Object message) {
        var cause = Objects.requireNonNull(cell.cold().refusal, "refusal");
        cell.cold().refusal = null;
        if (cell.isMarked(Marks.STASHED)) {
            throw new IllegalStateException(
                    cell.path() + " must not both stash and refuse " + Descriptions.name(message), cause);
        }
        return refuse(cell, message, cause);
    }

    private static Object refuse(Cell cell, Object message, Throwable thrown) {
        cell.unmark(Marks.REFUSED);
        Lifecycle.rollBackInPlace(cell, thrown);
        var refusal = Replier.mark(cell, thrown);
        if (cell.isMarked(Marks.EFFECT) && !(cell.element() instanceof RequestMessage)) {
            return new RefusedEffect(refusal);
        }
        Replier.answerWithRefusal(cell, message, refusal);
        return Outcome.ACKNOWLEDGED;
    }

    /** The result of a call goes to the actor itself, whatever its behavior. */
    private static Outcome invokeResult(Cell cell, Object message) throws Throwable {
        return message instanceof CallResult result && CellSagas.handleResult(cell, result)
                ? Outcome.ACKNOWLEDGED
                : Outcome.UNHANDLED;
    }

    private static void failOrStop(
            Cell cell, @Nullable Throwable thrown, Object message, @Nullable Ask ask, int marks) {
        try {
            if (thrown != null) {
                handlerFailed(cell, thrown, message, ask, marks);
            } else if ((marks & Marks.STALE) != 0) {
                Supervisor.of(cell).replaceStaleInstance();
            }
        } finally {
            if ((marks & Marks.STOPS) != 0) {
                cell.enterHook();
                try {
                    Lifecycle.stop(cell);
                } finally {
                    cell.leaveHook();
                }
            }
        }
    }

    private static void handlerFailed(Cell cell, Throwable thrown, Object message, @Nullable Ask ask, int marks) {
        if ((marks & (Marks.STASHED | Marks.EFFECT)) == Marks.STASHED) {
            cell.ensureStash().remove(stashEntry(cell, message, ask));
        }
        Lifecycle.rollBack(cell, thrown);
        if (ask != null) {
            var text = cell.path() + " failed while handling " + Descriptions.name(message) + ": "
                    + Descriptions.describe(thrown);
            Replier.fail(cell, ask, () -> new ActorFailedException(text, thrown));
        }
        cell.enterHook();
        try {
            if (cell.element() instanceof EffectMessage effect) {
                CellEffects.warnOfRepeatedAsk(cell, effect);
                effect.failed(thrown);
            }
            boolean isRetried = (marks & Marks.EFFECT) != 0 || ask instanceof DeliveredMessage;
            Supervisor.of(cell).fail(new ActorFailure(thrown, message, isRetried));
        } finally {
            cell.leaveHook();
        }
    }

    // ---- stashing

    static void stashCurrent(Cell cell) {
        var message = cell.currentMessage("stash");
        CellTransaction.forbid(cell, "stash its message");
        if (cell.isMarked(Marks.STASHED)) {
            throw new IllegalStateException(cell.path() + " has already stashed " + Descriptions.name(message));
        }
        var stash = cell.ensureStash();
        if (stash.isFull()) {
            throw new IllegalStateException(cell.path() + " can't stash " + Descriptions.name(message) + ": "
                    + cell.plan().stashCapacity() + " messages are stashed, which is its spec's stashCapacity");
        }
        if (cell.element() instanceof EffectMessage effect) {
            boolean isRestashed = cell.cold().wasStashed && effect.hasBeenStashed();
            stash.add(effect.stash().markedAsStashed(), isRestashed);
        } else {
            stash.add(stashEntry(cell, message, cell.currentAsk()), cell.cold().wasStashed);
        }
        cell.mark(Marks.STASHED);
    }

    private static Object stashEntry(Cell cell, Object message, @Nullable Ask ask) {
        if (ask != null) {
            ask.markStashed();
            return ask;
        }
        var element = cell.element();
        if (element instanceof DeathWatch.Notice notice) {
            DeathWatch.markStashed(cell, notice);
            return notice;
        }
        if (element instanceof TimerMessage firing) {
            firing.markStashed();
            return firing;
        }
        return element instanceof ObservedMessage ? element : message;
    }

    // ---- deliveries, replies and reminders

    /** Handles a reliable delivery, unless it is a duplicate or out of order. */
    static void handleDelivery(Cell cell, DeliveredMessage delivered) {
        delivered.handledBy(cell.type());
        var persistence = cell.plan().durable() ? cell.persistence() : null;
        if (persistence != null) {
            var effect = CellEffects.of(cell, persistence).receive(delivered);
            if (effect != null) {
                handleEffect(cell, effect);
            }
            return;
        }
        var cold = cell.cold();
        if (cold.transientReceiver == null) {
            cold.transientReceiver = new TransientReceiver();
        }
        if (cold.transientReceiver.accepts(delivered)) {
            process(cell, delivered.message(), delivered, 0, delivered.observed());
        }
    }

    /** Handles a {@code once} request, unless it is a repetition. A fake in a test handles every attempt. */
    static void handleRequest(Cell cell, RequestAttempt attempt) {
        var persistence = cell.plan().durable() ? cell.persistence() : null;
        if (persistence != null) {
            var effect = CellEffects.of(cell, persistence).receive(attempt);
            if (effect != null) {
                handleEffect(cell, effect);
            }
        } else if (cell.type().standsFor() != cell.type()) {
            process(cell, attempt.message(), attempt, 0, attempt.observed());
        } else {
            var text = cell.path() + " must be durable to handle a once request, but was spawned with durable(false)";
            attempt.fail(() -> new ActorFailedException(text, new IllegalStateException(text)));
        }
    }

    static void handleEffect(Cell cell, EffectMessage effect) {
        if (!skipIfCanceled(cell, effect) && effect.begin()) {
            cell.cold().element = effect;
            process(cell, effect.message(), null, Marks.EFFECT, CellSagas.observedOf(cell, effect));
        }
    }

    /** Commits the handler's change together with the fact that the effect is handled. */
    private static void commitEffect(Cell cell, Persistence persistence, @Nullable Object outcome) {
        var effect = (EffectMessage) Objects.requireNonNull(cell.element(), "element");
        if (outcome == Outcome.UNHANDLED) {
            persistence.state().parts().rollBack();
            persistence.end(cell.instance());
            var text = Replier.unhandledText(cell, cell.currentHandlers(), effect.message());
            effect.failed(new UnhandledMessageException(text));
            return;
        }
        if (outcome instanceof RefusedEffect(var refusal)) {
            persistence.end(cell.instance());
            effect.refused(refusal);
            return;
        }
        if (outcome == Outcome.SILENT && effect instanceof RequestMessage request) {
            request.leftUnanswered();
        }
        if (!cell.isMarked(Marks.STASHED)) {
            effect.complete(outcome instanceof Outcome ? null : outcome);
        }
        persistence.end(cell.instance());
        effect.afterCommit();
    }

    // ---- the runtime's own envelopes

    /** Answers a {@link RuntimeRequest}. */
    static void answer(Cell cell, Ask ask) {
        if (ask.message() instanceof HoldRequest request) {
            CellTransaction.hold(cell, ask, request);
        } else {
            CellEffects.answerEventRequest(cell, ask);
        }
    }

    static void handleContinuation(Cell cell, Continuation<?, ?> continuation) {
        if (continuation.hasOutlivedActor()) {
            reject(cell, continuation);
            return;
        }
        if (cell.isReplaceable()) {
            cell.cold().continuations--;
        }
        if (continuation.isSuperseded()) {
            cell.deadLetter(
                    continuation.message(), "another instance has changed the actor since it called pipeToSelf");
            return;
        } else if (continuation.isCanceled()) {
            cell.deadLetter(continuation.message(), "the handler that called pipeToSelf was rolled back");
            return;
        }
        var observed = continuation.observed();
        var running = observed == null ? null : observed.begun();
        Throwable failure = null;
        cell.enterHook();
        try {
            Lifecycle.runAndCommit(cell, cell.instance(), continuation::runInTurn);
        } catch (Throwable e) {
            failure = e;
            Supervisor.fail(cell, e);
        } finally {
            cell.leaveHook();
            if (observed != null) {
                observed.ended(running, failure);
            }
        }
        Revalidation.afterContinuation(cell);
    }

    /** Handles a timer, a death watch notice, a barrier or a state merge. Cancelled ones are skipped. */
    static void handleInternal(Cell cell, Envelope envelope) {
        switch (envelope) {
            case StateMergeRequest versions -> Lifecycle.mergeState(cell, versions);
            case Barrier barrier -> barrier.reach();
            case DeathWatch.Notice notice -> {
                if (!skipIfCanceled(cell, notice) && DeathWatch.consume(cell, notice)) {
                    cell.cold().element = notice;
                    process(cell, notice.message(), null, 0, notice.observed());
                }
            }
            case TimerMessage stashed -> {
                if (!skipIfCanceled(cell, stashed)) {
                    handleTimer(cell, stashed);
                }
            }
            case Timer timer -> {
                if (timer.consume()) {
                    handleTimer(cell, timer.firing());
                }
            }
            case ReceiveTimeout timeout -> {
                if (!timeout.consume()) {
                    return;
                }
                var message = timeout.message();
                if (message instanceof SystemMessage.Passivate passivate) {
                    cell.tellSystem(passivate); // must wait until the timeout itself has left the mailbox
                } else {
                    handleTimer(cell, timeout.firing(cell.observe(MessageInfo.Kind.TIMER, message)));
                }
            }
            default -> throw new AssertionError(envelope);
        }
    }

    private static boolean skipIfCanceled(Cell cell, Envelope envelope) {
        boolean isCanceled = envelope.discardIfCanceled();
        if (isCanceled) {
            cell.ensureStash().replaceCanceled();
        }
        return isCanceled;
    }

    private static void handleTimer(Cell cell, TimerMessage timer) {
        cell.cold().element = timer;
        process(cell, timer.message(), null, 0, timer.observed());
    }

    /**
     * Counts a message by actor class and message class. The runtime's own messages are not counted.
     *
     * @param last the result of the previous call in this turn, which saves a lookup if the class is the same
     */
    static MessageCounterTable.@Nullable Counter count(
            Object element,
            ActorType<?, ?> type,
            MessageCounterTable counters,
            MessageCounterTable.@Nullable Counter last) {
        if (last != null && last.isOf(element.getClass())) {
            last.increment();
            return last;
        }
        if (!(element instanceof Envelope envelope)) {
            return counters.add(type, element.getClass());
        }
        if (envelope instanceof Barrier || envelope instanceof StateMergeRequest) {
            return last;
        }
        var message = envelope instanceof Continuation<?, ?> ? envelope : envelope.message();
        return message instanceof SystemMessage || message instanceof RuntimeRequest || message instanceof CallSignal
                ? last
                : counters.add(type, message.getClass());
    }

    // ---- stopped actors

    /** Forwards an element if the cell has a forwarding address. Otherwise, fails the ask or reports a dead letter. */
    static void reject(Cell cell, Object element) {
        if (element instanceof DeathWatch.Notice notice && notice.wasStashed()) {
            // Its watch has ended, so it goes wherever the other stashed messages go.
            if (!notice.discardIfCanceled()) {
                reject(cell, Objects.requireNonNullElse(notice.observed(), notice.message()));
            }
            return;
        }
        var cold = cell.coldIfAny();
        var forwarding = cold == null ? null : cold.forwarding;
        if (forwarding != null
                && (element instanceof Ask
                        || element instanceof Barrier
                        || element instanceof ObservedMessage
                        || !(element instanceof Envelope))) {
            forwarding.forward(element);
            return;
        }
        // Read now, because a keyed actor forgets its failure before the caller creates the exception.
        var failure = Supervisor.lastFailure(cell);
        switch (element) {
            case Ask ask -> ask.fail(() -> stoppedException(cell, failure, ask.message()));
            case Continuation<?, ?> continuation -> drop(cell, continuation.message(), "a result for pipeToSelf");
            case DeathWatch.Notice notice when notice.isUnwatched() -> {}
            case DeathWatch.Notice notice -> drop(cell, notice.message(), "the notice of a watch");
            case StateMergeRequest versions -> versions.done(stoppedException(cell, failure, versions.message()));
            case Barrier barrier -> barrier.reach();
            case ObservedMessage observed -> cell.deadLetter(observed.message(), STOPPED);
            case Envelope timer -> {}
            default -> cell.deadLetter(element, STOPPED);
        }
    }

    /** An actor that has stopped normally no longer needs what it has requested for itself, so that isn't logged. */
    private static void drop(Cell cell, Object message, String kind) {
        var event = new SystemEvent.DeadLetter(cell.path(), ObservedMessage.unwrap(message), STOPPED);
        boolean isLoss = Supervisor.lastFailure(cell) != null || cell.hasMoved();
        cell.environment()
                .eventBus()
                .publishDropped(event, cell.actorClass(), isLoss ? "it is " + kind + ", and " + STOPPED : null);
    }

    private static ActorStoppedException stoppedException(Cell cell, @Nullable ActorFailure failure, Object message) {
        var cause = failure == null ? null : failure.cause();
        var status = failure == null ? " has stopped" : " was stopped after a failure";
        // A journal's reason is Casty's own text, whereas an application's exception may contain data.
        var reason = cause instanceof JournalException ? ": " + cause.getMessage() : "";
        return new ActorStoppedException(
                cell.path() + status + " and did not handle " + Descriptions.name(message) + reason, cause, false);
    }

    /** Bit flags that describe the message that an actor is currently handling. Most messages have none. */
    static final class Marks {
        /** A hook is running, so the element at the queue's head is not the current message. */
        static final int IN_HOOK = 1;

        static final int ANSWERED = 1 << 1;
        static final int STASHED = 1 << 2;
        /** The element is a delivery, a reply or a reminder of a durable actor. */
        static final int EFFECT = 1 << 3;
        /** The actor stops when the handler returns. */
        static final int STOPS = 1 << 4;
        /** The instance is replaced when the handler returns, because a rollback may have left derived state stale. */
        static final int STALE = 1 << 5;

        /** The handler has called {@code ctx.refuse}, and is rolled back when it returns. */
        static final int REFUSED = 1 << 6;

        private Marks() {}
    }
}
