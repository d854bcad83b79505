package dev.casty.runtime.cell;

import dev.casty.ActorFailedException;
import dev.casty.ActorStoppedException;
import dev.casty.SystemEvent;
import dev.casty.journal.JournalException;
import dev.casty.runtime.actor.ask.Ask;
import dev.casty.runtime.actor.ask.DeliveredMessage;
import dev.casty.runtime.actor.ask.RequestAttempt;
import dev.casty.runtime.actor.ask.RuntimeRequest;
import dev.casty.runtime.actor.ask.TransientReceiver;
import dev.casty.runtime.actor.delivery.CallSignal;
import dev.casty.runtime.actor.durability.DurableInput;
import dev.casty.runtime.actor.host.Barrier;
import dev.casty.runtime.actor.host.CallResult;
import dev.casty.runtime.actor.host.StateMergeRequest;
import dev.casty.runtime.actor.mailbox.Envelope;
import dev.casty.runtime.actor.origin.OriginMark;
import dev.casty.runtime.actor.subscription.EventInput;
import dev.casty.runtime.actor.supervision.ActorFailure;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.actor.telemetry.MessageCounterTable;
import dev.casty.runtime.actor.telemetry.ObservedMessage;
import dev.casty.runtime.actor.timer.ReceiveTimeout;
import dev.casty.runtime.actor.timer.Timer;
import dev.casty.runtime.actor.turn.Ending;
import dev.casty.runtime.actor.turn.Input;
import dev.casty.spi.ActorType;
import dev.casty.spi.Handlers;
import dev.casty.spi.LimitSettings;
import dev.casty.spi.Outcome;
import dev.casty.telemetry.MessageInfo;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Calls the actor's handler for a mailbox element. A durable actor's handler runs through its {@link DurableInput}. For any other actor, this
 * class replies, or reports the failure to the {@link Supervisor}.
 *
 * <p>The path from the mailbox to a handler must gain no further calls, or the JIT compiler stops inlining it.
 */
final class HandlerInvoker {
    private static final String STOPPED = "the actor has stopped";

    private HandlerInvoker() {}

    /** Handles a message, and reports it to the listeners if it is observed. */
    static void process(Cell cell, Object message, @Nullable Ask ask, @Nullable ObservedMessage observed) {
        if (observed == null) {
            process(cell, message, ask);
            return;
        }
        var running = observed.begun();
        Throwable failure = null;
        try {
            failure = process(cell, message, ask);
        } catch (Throwable e) {
            failure = e;
            throw e;
        } finally {
            observed.ended(running, failure);
        }
    }

    /** Handles a message. Returns the handler's exception, or null. */
    static @Nullable Throwable process(Cell cell, Object message, @Nullable Ask ask) {
        if (cell.hasCold()) {
            var cold = cell.cold();
            recordActivity(cold);
            if (cold.durability != null) {
                return cold.durability.input().handle(ask);
            }
        }
        Throwable thrown = null;
        try {
            invoke(cell, message, ask);
        } catch (Throwable e) {
            thrown = e;
        }
        int marks = cell.takeMarks();
        if (thrown != null || (marks & Marks.STOPS) != 0) {
            failOrStop(cell, thrown, message, marks);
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

    /** Calls the handler of an actor that has no turns, and replies. The common endings need no {@link Ending}. */
    private static void invoke(Cell cell, Object message, @Nullable Ask ask) throws Throwable {
        var handlers = cell.currentHandlers();
        int index = handlers.numberOf(message);
        Object outcome;
        try {
            outcome = index < 0 ? Outcome.UNHANDLED : handlers.handle(cell.receiver(), index, message, cell.context());
        } catch (RuntimeException e) {
            if (!isRefusal(cell, message, e)) {
                throw e;
            }
            cell.input().complete(cell, refusal(cell, e));
            return;
        }
        if (outcome == Outcome.ACKNOWLEDGED) {
            if (ask != null && !cell.isMarked(Marks.ANSWERED | Marks.STASHED)) {
                ask.answer(null);
            }
        } else if (outcome instanceof Outcome) {
            cell.input().complete(cell, endingOf(cell, outcome, handlers, message));
        } else if (ask != null && !cell.isMarked(Marks.STASHED)) {
            ask.answer(outcome);
        }
    }

    static Ending endingOf(Cell cell, @Nullable Object outcome, Handlers<?> handlers, Object message) {
        if (cell.isMarked(Marks.STASHED)) {
            return new Ending.Stashed();
        } else if (!(outcome instanceof Outcome)) {
            return new Ending.Replied(outcome);
        } else if (outcome == Outcome.UNHANDLED) {
            return unhandled(cell, handlers, message);
        } else if (outcome == Outcome.LATER || cell.isMarked(Marks.ANSWERED)) {
            return new Ending.Answered();
        }
        return outcome == Outcome.SILENT ? new Ending.Unanswered(handlers) : new Ending.Replied(null);
    }

    private static Ending unhandled(Cell cell, Handlers<?> handlers, Object message) {
        var event = new SystemEvent.Unhandled(cell.path(), message);
        if (cell.input().way().isRetried()) {
            cell.events().publishRepeated(event, cell.type().actorClass());
        } else {
            cell.publish(event);
        }
        return new Ending.Unhandled(cell.path() + " does not handle " + Descriptions.name(message) + " now: "
                + handlers.name() + " has no @On method for it");
    }

    /** A stashed message will be handled again, and a result has no sender, so neither can be refused. */
    static boolean isRefusal(Cell cell, Object message, Throwable thrown) {
        return thrown instanceof RuntimeException
                && cell.type().isRefusal(thrown)
                && !cell.isMarked(Marks.STASHED)
                && !(message instanceof CallResult);
    }

    static Ending refusal(Cell cell, Throwable thrown) {
        cell.mark(Marks.ANSWERED);
        return new Ending.Refused(Replier.mark(cell, thrown));
    }

    private static void failOrStop(Cell cell, @Nullable Throwable thrown, Object message, int marks) {
        try {
            if (thrown != null) {
                var input = cell.input();
                input.ended(cell, new Ending.Failed(thrown));
                cell.mark(marks & Marks.STASHED);
                failed(cell, new ActorFailure(thrown, message, input.way().isRetried(), input.effectId()), false);
            }
        } finally {
            if ((marks & Marks.STOPS) != 0) {
                cell.inHook(() -> Lifecycle.stop(cell));
            }
        }
    }

    /** Leaves a failure to supervision. A message whose handler has failed doesn't stay in the stash. */
    static void failed(Cell cell, ActorFailure failure, boolean isRolledBack) {
        if (cell.isMarked(Marks.STASHED)) {
            cell.ensureStash().remove(Objects.requireNonNull(cell.element(), "element"));
        }
        if (isRolledBack) {
            Supervisor.of(cell).report(failure, false);
        } else {
            cell.inHook(() -> Supervisor.of(cell).fail(failure));
        }
    }

    // ---- stashing

    static void stashCurrent(Cell cell) {
        var message = cell.currentMessage("stash");
        cell.requireNoTransaction("stash its message");
        if (cell.type().pool() != null) {
            throw new IllegalStateException(cell.type().name() + " must not stash " + Descriptions.name(message)
                    + ", because it is a @Pool, and the message that would unstash it may go to another worker");
        } else if (cell.isMarked(Marks.STASHED)) {
            throw new IllegalStateException(cell.path() + " has already stashed " + Descriptions.name(message));
        }
        if (cell.isReversible()) {
            cell.actions().actNow(); // an earlier unstash must not include this message
        }
        var stash = cell.ensureStash();
        if (stash.isFull()) {
            throw new IllegalStateException(cell.path() + " can't stash " + Descriptions.name(message) + ": "
                    + cell.plan().stashCapacity() + " messages are stashed, which is its spec's stashCapacity");
        }
        var input = cell.input();
        boolean isRestashed = cell.cold().wasStashed && input.hasPlaceInStash();
        var element = input.stash(Objects.requireNonNull(cell.element(), "element"));
        stash.add(element, isRestashed);
        Passivation.stashed(cell, element);
        cell.mark(Marks.STASHED);
    }

    // ---- deliveries, requests and the runtime's own envelopes

    /** Handles a delivery for a handler with a {@code @Limit}. It needs a permit unless it can do no work. */
    static void handleLimited(Cell cell, DeliveredMessage delivered, LimitSettings limit) {
        var limits = cell.environment().limits();
        var durable = cell.hasDurableState() ? cell.durable().input() : null;
        if (delivered.isDone()) {
            limits.withdraw(limit, delivered);
        } else if (!delivered.mayReachHandler() || (durable != null && durable.isObsolete(delivered.message()))) {
            limits.withdraw(limit, delivered);
            handleDelivery(cell, delivered);
        } else if (durable != null && delivered.tag() == null && durable.receive(delivered) == null) {
            limits.withdraw(limit, delivered); // a duplicate or out of order, and answered as such
        } else {
            limits.run(limit, delivered, () -> handleDelivery(cell, delivered));
        }
    }

    /** Handles a reliable delivery, unless it is a duplicate or out of order. */
    static void handleDelivery(Cell cell, DeliveredMessage delivered) {
        delivered.handledBy(cell.type());
        if (cell.hasDurableState()) {
            handleInput(cell, cell.durable().input().receive(delivered));
            return;
        }
        var cold = cell.cold();
        if (cold.transientReceiver == null) {
            cold.transientReceiver = new TransientReceiver();
            OriginMark.enable();
        }
        if (cold.transientReceiver.accepts(delivered)) {
            process(cell, delivered.message(), delivered, delivered.observed());
        }
    }

    /** Handles a {@code once} request, unless it is a repetition. A fake in a test handles every attempt. */
    static void handleRequest(Cell cell, RequestAttempt attempt) {
        if (cell.hasDurableState()) {
            handleInput(cell, cell.durable().input().receiveRequest(attempt));
        } else if (cell.type().standsFor() != cell.type()) {
            process(cell, attempt.message(), attempt, attempt.observed());
        } else {
            var text = cell.path() + " must be durable to handle a once request, but was spawned with durable(false)";
            attempt.fail(() -> new ActorFailedException(text, new IllegalStateException(text)));
        }
    }

    /** Handles an effect, a timer's message or the notice of a watch, unless it is null or has been canceled. */
    private static void handleInput(Cell cell, @Nullable Input input) {
        if (input instanceof Envelope envelope && envelope.discardIfCanceled()) {
            cell.ensureStash().replaceCanceled();
        } else if (input instanceof Envelope envelope && input.admit()) {
            cell.cold().element = input;
            var observed = input.observed();
            if (observed != null && cell.hasDurableState() && input.way().isRetried()) {
                observed = cell.durable().input().inOwnTrace(observed);
            }
            process(cell, envelope.message(), null, observed);
        }
    }

    /** Reports a message that reaches a handler with a {@code @Limit} without waiting for a permit. */
    static void warnIfBypassed(Cell cell, Object element) {
        if (!cell.type().limits().isEmpty()) {
            cell.environment().limits().warnIfBypassed(cell.type(), cell, element);
        }
    }

    /** Answers a {@link RuntimeRequest}. */
    static void answer(Cell cell, Ask ask) {
        if (cell.hasDurableState()) {
            cell.durable().input().answer(ask);
        } else {
            ((RuntimeRequest) ask.message()).answerWithoutState(ask, cell.path());
        }
    }

    static void handleContinuation(Cell cell, Continuation<?, ?> continuation) {
        var cold = cell.coldIfAny();
        if (continuation.activation != cold && cell.isKeyed()) {
            reject(cell, continuation); // it belongs to an earlier incarnation
            return;
        }
        if (continuation.activation instanceof ColdFields own
                && own.outdatedInstances != continuation.outdatedInstances) {
            // The other process may have resumed the work, as it would after a crash.
            cell.deadLetter(
                    continuation.message(), "another instance has changed the actor since it called pipeToSelf");
            return;
        }
        if (continuation.activation != null) {
            cell.cold().continuations--;
        }
        if (continuation.isCanceled()) {
            cell.deadLetter(continuation.message(), "the handler that called pipeToSelf was rolled back");
            return;
        }
        var observed = continuation.observed();
        var running = observed == null ? null : observed.begun();
        Throwable failure = null;
        cell.enterHook();
        try {
            Lifecycle.run(cell, () -> continuation.run(cell.ref()));
        } catch (Throwable e) {
            failure = e;
            Supervisor.fail(cell, e);
        } finally {
            cell.leaveHook();
            if (observed != null) {
                observed.ended(running, failure);
            }
        }
        if (cell.durability() != null) {
            cell.durable().input().afterCallback();
        }
    }

    /** Handles any other envelope. Canceled ones are skipped. */
    static void handleInternal(Cell cell, Envelope envelope) {
        switch (envelope) {
            case EventInput event -> {
                handleInput(cell, event);
                event.afterAttempt();
            }
            case Input input -> handleInput(cell, input);
            case StateMergeRequest versions -> Lifecycle.mergeState(cell, versions);
            case Barrier barrier -> barrier.reach();
            case Timer timer -> handleInput(cell, timer.consume() ? timer.firing() : null);
            case ReceiveTimeout timeout -> {
                if (!timeout.consume()) {
                    return;
                }
                var message = timeout.message();
                if (message instanceof SystemMessage.Passivate passivate) {
                    cell.tellSystem(passivate); // must wait until the timeout itself has left the mailbox
                } else {
                    handleInput(cell, timeout.firing(cell.observe(MessageInfo.Kind.TIMER, message)));
                }
            }
            default -> throw new AssertionError(envelope);
        }
    }

    /**
     * Counts a message by actor class and message class. The runtime's own messages are not counted.
     *
     * @param last the result of the previous call in this batch, which saves a lookup if the class is the same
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
            return counters.add(type, element);
        }
        if (envelope instanceof Barrier || envelope instanceof StateMergeRequest) {
            return last;
        }
        var message = envelope instanceof Continuation<?, ?> ? envelope : envelope.message();
        return message instanceof SystemMessage || message instanceof RuntimeRequest || message instanceof CallSignal
                ? last
                : counters.add(type, message);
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
            case Envelope _ -> {}
            default -> cell.deadLetter(element, STOPPED);
        }
    }

    /** An actor that has stopped normally no longer needs what it has requested for itself, so that isn't logged. */
    private static void drop(Cell cell, Object message, String kind) {
        var event = new SystemEvent.DeadLetter(cell.path(), ObservedMessage.unwrap(message), STOPPED);
        boolean isLoss = Supervisor.lastFailure(cell) != null || cell.hasMoved();
        cell.events().publishDropped(event, cell.actorClass(), isLoss ? "it is " + kind + ", and " + STOPPED : null);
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
        /** The actor stops when the handler returns. */
        static final int STOPS = 1 << 3;

        private Marks() {}
    }
}
